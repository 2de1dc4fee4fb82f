//! The load of `./bench recovery`, with the crate 0.3.0. It only reports what happens, and the benchmark judges that.

use std::io::{stdout, BufWriter, Stdout, Write};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use ticketing03::{TicketBroker, TicketError};

use crate::{join, Check};

#[derive(Clone, Copy)]
struct Shape {
    keys: u64,
    hold: Duration,
    wait: Duration,
    lease: Duration,
}

/// Lets each worker take one key after another, until nobody reads the output any more.
pub async fn holds(address: &str, numbers: &[&str]) -> Check {
    let numbers: Result<Vec<u64>, _> = numbers.iter().map(|number| number.parse()).collect();
    let Ok(&[workers, keys @ 1..=u64::MAX, hold, wait, lease]) = numbers.as_deref() else {
        return Err("usage: holds-0.3 ADDRESS WORKERS KEYS HOLD_MILLIS WAIT_MILLIS LEASE_MILLIS".into());
    };
    let [hold, wait, lease] = [hold, wait, lease].map(Duration::from_millis);
    let shape = Shape { keys, hold, wait, lease };
    let broker = TicketBroker::connect(address.split(','));
    let output = Arc::new(Output(Mutex::new(BufWriter::new(stdout()))));
    join((0..workers).map(|worker| tokio::spawn(work(broker.clone(), shape, worker, output.clone()))).collect()).await?;
    Ok(String::new())
}

async fn work(broker: TicketBroker, shape: Shape, worker: u64, output: Arc<Output>) -> Result<(), String> {
    for key in (worker..).map(|turn| turn % shape.keys) {
        match broker.acquire(&format!("bench-{key}"), shape.wait, shape.lease).await {
            Ok(ticket) => {
                output.now(&format!("granted {key} {}", ticket.token()))?;
                tokio::time::sleep(shape.hold).await;
                output.later(&format!("releasing {key}"))?;
                match ticket.release().await {
                    // A repeated release finds the lock gone if only the first reply was lost.
                    Ok(_) => output.later("released")?,
                    Err(error) => output.now(&format!("failed release: {error}"))?,
                }
            }
            Err(TicketError::Timeout) => output.now("timed-out")?,
            Err(error) => {
                output.now(&format!("failed acquire: {error}"))?;
                tokio::time::sleep(shape.hold).await;
            }
        }
    }
    Ok(())
}

/// Keeps the lines of all workers in the order in which they happened.
struct Output(Mutex<BufWriter<Stdout>>);

impl Output {
    /// Leaves the line in the buffer, so that the reader is woken only once for each operation.
    fn later(&self, line: &str) -> Result<(), String> {
        writeln!(self.0.lock().unwrap(), "{line}").map_err(|error| error.to_string())
    }

    fn now(&self, line: &str) -> Result<(), String> {
        self.later(line)?;
        self.0.lock().unwrap().flush().map_err(|error| error.to_string())
    }
}
