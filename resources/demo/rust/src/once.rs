//! One acquire and its release, with either published crate.

use std::time::Duration;

use crate::{acquire, authorities, released, Check, LEASE, WAIT};

pub async fn with_04(broker: ticketing::TicketBroker) -> Check {
    released(acquire(&broker, "once", WAIT, LEASE).await?.release().await)?;
    Ok("granted and released".into())
}

pub async fn with_03(address: &str) -> Check {
    use ticketing03::{TicketBroker, TicketError, TlsMode};
    let broker = TicketBroker::builder()
        .addrs(address.split(','))
        .tls(authorities().map_or(TlsMode::Off, TlsMode::Ca))
        .connect()
        .map_err(|error| format!("connect: {error}"))?;
    match as_taught(&broker).await {
        Ok(true) => Ok("granted and released".into()),
        Err(TicketError::Timeout) => Err("acquire: the wait ended".into()),
        other => Err(format!("an acquire and its release: {other:?}")),
    }
}

/// In the words that the console shows beside its lessons.
async fn as_taught(broker: &ticketing03::TicketBroker) -> Result<bool, ticketing03::TicketError> {
    let ticket = broker.acquire("once", Duration::from_secs(25), Duration::from_secs(30)).await?;
    let lacks_token = ticket.token() == 0;
    let was_current = ticket.release().await?;
    Ok(was_current && !lacks_token)
}
