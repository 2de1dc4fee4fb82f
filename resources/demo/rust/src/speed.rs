//! The workload by which lock services are compared: how fast, rather than how right.

use std::sync::atomic::{AtomicU32, AtomicUsize, Ordering};
use std::sync::Arc;
use std::time::Instant;

use ticketing::TicketBroker;

use crate::{join, released, Check, LEASE, NO_BUDGET, TASKS, WAIT};

pub const OPERATIONS: usize = 40_000;

/// One for each key, guarded by nothing but its lock.
pub struct Counters(Vec<AtomicU32>);

impl Counters {
    pub fn of(keys: &str) -> Result<Counters, String> {
        let keys: usize = keys.parse().map_err(|_| "KEYS is a number".to_string())?;
        Ok(Counters((0..keys).map(|_| AtomicU32::new(0)).collect()))
    }

    /// A stride that shares no factor with a power of two visits every key evenly, never twice in a row.
    pub fn of_turn(&self, turn: usize) -> (String, &AtomicU32) {
        let key = (turn * 13 + turn / self.0.len()) % self.0.len();
        (format!("bench-{key}"), &self.0[key])
    }

    /// Operations a second. The counters must end exact, unless the server is open: one that says yes to everybody.
    pub fn rate(&self, start: Instant, server: &str) -> Check {
        let rate = OPERATIONS as f64 / start.elapsed().as_secs_f64();
        let each = (OPERATIONS / self.0.len()) as u32;
        if server != "open" && self.0.iter().any(|counter| counter.load(Ordering::SeqCst) != each) {
            return Err(format!("a counter is not {each}"));
        }
        Ok(format!("{rate:.0}"))
    }
}

/// Tasks take the next turn, acquire its key, yield, add one to a plain counter and release. Prints operations a second.
pub async fn speed(broker: TicketBroker, keys: &str, server: &str) -> Check {
    let counters = Arc::new(Counters::of(keys)?);
    let next = Arc::new(AtomicUsize::new(0));
    let start = Instant::now();
    let tasks: Vec<_> = (0..TASKS)
        .map(|_| tokio::spawn(take_turns(broker.clone(), counters.clone(), next.clone())))
        .collect();
    join(tasks).await?;
    counters.rate(start, server)
}

async fn take_turns(broker: TicketBroker, counters: Arc<Counters>, next: Arc<AtomicUsize>) -> Result<(), String> {
    loop {
        let turn = next.fetch_add(1, Ordering::Relaxed);
        if turn >= OPERATIONS {
            return Ok(());
        }
        let (key, counter) = counters.of_turn(turn);
        let ticket = broker
            .acquire(&key, WAIT, LEASE, NO_BUDGET)
            .await
            .map_err(|error| format!("acquire: {error}"))?;
        let seen = counter.load(Ordering::SeqCst);
        tokio::task::yield_now().await;
        counter.store(seen + 1, Ordering::SeqCst);
        released(ticket.release().await)?;
    }
}
