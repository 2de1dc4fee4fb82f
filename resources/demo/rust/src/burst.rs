//! The workload by which the crate 0.3.0 measures itself: all operations are asked for at once, each by a task of its own.

use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::Arc;
use std::time::Instant;

use ticketing03::TicketBroker;

use crate::speed::{Counters, OPERATIONS};
use crate::{join, Check, LEASE, WAIT};

/// Each task acquires its key, adds one to a plain counter and releases. Prints operations a second.
pub async fn burst(address: &str, keys: &str, server: &str) -> Check {
    let broker = TicketBroker::connect([address]);
    if !broker.wait_ready(WAIT).await {
        return Err(format!("no server at {address}"));
    }
    let counters = Arc::new(Counters::of(keys)?);
    let start = Instant::now();
    let tasks = (0..OPERATIONS)
        .map(|turn| {
            let (broker, counters) = (broker.clone(), counters.clone());
            tokio::spawn(async move {
                let (key, counter) = counters.of_turn(turn);
                count(&broker, &key, counter).await
            })
        })
        .collect();
    join(tasks).await?;
    counters.rate(start, server)
}

async fn count(broker: &TicketBroker, key: &str, counter: &AtomicU32) -> Result<(), String> {
    let ticket = broker.acquire(key, WAIT, LEASE).await.map_err(|error| format!("acquire: {error}"))?;
    counter.store(counter.load(Ordering::SeqCst) + 1, Ordering::SeqCst);
    match ticket.release().await {
        Ok(true) => Ok(()),
        other => Err(format!("release: {other:?}")),
    }
}
