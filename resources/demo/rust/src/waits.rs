//! Counts what short waits that end do to the long waits on the same connections.

use std::time::Duration;

use ticketing::{TicketBroker, TicketError};
use tokio::task::JoinHandle;
use tokio::time::sleep;

use crate::{acquire, connect, released, Check, LEASE, NO_BUDGET, WAIT};

const CLIENTS: u64 = 125;
const LONG_WAITS_EACH: u64 = 8;
const SHORT_WAIT: Duration = Duration::from_secs(1);
const BETWEEN_CLIENTS: Duration = Duration::from_millis(40);

pub async fn waits(address: &str) -> Check {
    let holder = connect(address).await;
    released(acquire(&holder, "first", WAIT, LEASE).await?.release().await)?;
    let mut clients = Vec::new();
    for number in 0..CLIENTS {
        clients.push(tokio::spawn(one_client(holder.clone(), address.to_string(), number)));
        sleep(BETWEEN_CLIENTS).await;
    }
    let (mut cut, mut locked) = (0, 0);
    for client in clients {
        let (its_cut, is_locked) = client.await.map_err(|panic| panic.to_string())??;
        cut += its_cut;
        locked += u64::from(is_locked);
    }
    let summary = format!("{cut} of {} long waits cut, {locked} of {CLIENTS} keys left locked", CLIENTS * LONG_WAITS_EACH);
    if cut + locked == 0 { Ok(summary) } else { Err(summary) }
}

/// How many of its long waits were cut, and whether a key that came free near the end of a short wait was left locked.
async fn one_client(holder: TicketBroker, address: String, number: u64) -> Result<(u64, bool), String> {
    let client = connect(&address).await;
    let (busy, freed) = (format!("busy-{number}"), format!("freed-{number}"));
    // From here on it knows the leader.
    released(acquire(&client, &busy, WAIT, LEASE).await?.release().await)?;
    let busy_ticket = acquire(&holder, &busy, WAIT, LEASE).await?;
    let freed_ticket = acquire(&holder, &freed, WAIT, LEASE).await?;

    let long: Vec<_> = (0..LONG_WAITS_EACH).map(|_| take_turn(&client, &busy, WAIT)).collect();
    let short = [&busy, &busy, &freed].map(|key| take_turn(&client, key, SHORT_WAIT));
    // Over all clients, the key comes free at every moment around the end of the wait.
    sleep(Duration::from_millis(600 + 4 * number)).await;
    released(freed_ticket.release().await)?;
    for wait in short {
        let _ = wait.await;
    }
    released(busy_ticket.release().await)?;

    let mut cut = 0;
    for wait in long {
        cut += u64::from(!matches!(wait.await, Ok(Ok(()))));
    }
    Ok((cut, !matches!(take_turn(&holder, &freed, Duration::ZERO).await, Ok(Ok(())))))
}

fn take_turn(broker: &TicketBroker, key: &str, wait: Duration) -> JoinHandle<Result<(), TicketError>> {
    let (broker, key) = (broker.clone(), key.to_string());
    tokio::spawn(async move { broker.acquire(&key, wait, LEASE, NO_BUDGET).await?.release().await.map(|_| ()) })
}
