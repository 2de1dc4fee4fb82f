//! One acquire and its release, with either published crate.

use crate::{acquire, authorities, released, Check, LEASE, WAIT};

pub async fn with_04(broker: ticketing::TicketBroker) -> Check {
    released(acquire(&broker, "once", WAIT, LEASE).await?.release().await)?;
    Ok("granted and released".into())
}

pub async fn with_03(address: &str) -> Check {
    use ticketing03::{TicketBroker, TlsMode};
    let broker = TicketBroker::builder()
        .addrs(address.split(','))
        .tls(authorities().map_or(TlsMode::Off, TlsMode::Ca))
        .connect()
        .map_err(|error| format!("connect: {error}"))?;
    let ticket = broker.acquire("once", WAIT, LEASE).await.map_err(|error| format!("acquire: {error}"))?;
    match ticket.release().await {
        Ok(true) => Ok("granted and released".into()),
        other => Err(format!("a release of what is held: {other:?}")),
    }
}
