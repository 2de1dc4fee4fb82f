//! Lets the published 0.4 client contend for keys, and checks what the specification promises.

mod burst;
mod holds;
mod once;
mod speed;
mod waits;

use std::collections::HashSet;
use std::sync::atomic::{AtomicU32, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use ticketing::{BrokerMode, ReleaseOutcome, TicketBroker, TicketError, TlsMode};

const TASKS: usize = 64;
const KEYS: usize = 32;
const EACH: u32 = 1_250;
const FULL_QUEUE: usize = 64;
const WAIT: Duration = Duration::from_secs(30);
const LEASE: Duration = Duration::from_secs(30);
const SHORT_LEASE: Duration = Duration::from_secs(5);
const NO_BUDGET: Duration = Duration::ZERO;

type Check = Result<String, String>;

#[tokio::main]
async fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let result = match words.as_slice() {
        ["contend", address] => contend(connect(address).await).await,
        ["speed", address, keys, server] => speed::speed(connect(address).await, keys, server).await,
        ["speed-0.3", address, keys, server] => burst::burst(address, keys, server).await,
        ["holds-0.3", address, numbers @ ..] => holds::holds(address, numbers).await,
        ["sets", address] => sets(connect(address).await).await,
        ["rules", address] => rules(connect(address).await).await,
        ["waits", address] => waits::waits(address).await,
        ["once", address] => once::with_04(connect(address).await).await,
        ["once-0.3", address] => once::with_03(address).await,
        ["endure", address, seconds] => endure(connect(address).await, seconds).await,
        ["hold", address, key] => hold(connect(address).await, key).await,
        ["wait", address, key] => wait(connect(address).await, key).await,
        _ => Err("usage: contend|sets|rules|waits|once|once-0.3 ADDRESS, speed|speed-0.3 ADDRESS KEYS exclusive|open, endure ADDRESS SECONDS, holds-0.3 ADDRESS WORKERS KEYS HOLD_MILLIS WAIT_MILLIS LEASE_MILLIS, hold|wait ADDRESS KEY; ADDRESS of a cluster: all nodes, by commas".into()),
    };
    match result {
        Ok(summary) => println!("{summary}"),
        Err(fault) => {
            eprintln!("fault: {fault}");
            std::process::exit(1);
        }
    }
}

async fn connect(address: &str) -> TicketBroker {
    let addresses: Vec<&str> = address.split(',').collect();
    let tls = authorities().map_or(TlsMode::Off, TlsMode::Ca);
    let builder = TicketBroker::builder().addrs(addresses.clone()).tls(tls).token(client_token()).allow_loopback_no_auth();
    let broker = match addresses.len() {
        1 => builder,
        _ => builder.mode(BrokerMode::Cluster { identity_fingerprint: fingerprint() }),
    }
    .connect()
    .expect("the configuration of a client on loopback is valid");
    if !broker.wait_ready(WAIT).await {
        eprintln!("fault: no server at {address}");
        std::process::exit(2);
    }
    broker
}

/// The client token, or an empty string for a server without one.
fn client_token() -> String {
    std::env::var("CLIENT_TOKEN").unwrap_or_default()
}

/// The CA file, where TLS is spoken.
fn authorities() -> Option<std::path::PathBuf> {
    std::env::var_os("TLS_CA").map(Into::into)
}

/// The cluster's, as its nodes have it.
fn fingerprint() -> [u8; 32] {
    let hex = std::env::var("TICKETING_IDENTITY_FINGERPRINT").expect("TICKETING_IDENTITY_FINGERPRINT is set for a cluster");
    let mut bytes = [0; 32];
    for (i, byte) in bytes.iter_mut().enumerate() {
        *byte = u8::from_str_radix(&hex[2 * i..2 * i + 2], 16).expect("the fingerprint has 64 hex digits");
    }
    bytes
}

/// What the holders wrote. The counters are read and written apart, so that two holders at once lose a count.
#[derive(Default)]
struct Ledger {
    counters: Vec<AtomicU32>,
    tokens: Mutex<(HashSet<u64>, Vec<u64>)>,
}

impl Ledger {
    fn new(keys: usize) -> Self {
        Ledger {
            counters: (0..keys).map(|_| AtomicU32::new(0)).collect(),
            tokens: Mutex::new((HashSet::new(), vec![0; keys])),
        }
    }

    async fn write(&self, keys: &[usize], token: u64) -> Result<(), String> {
        self.note(keys, token)?;
        let seen: Vec<u32> = keys.iter().map(|key| self.counters[*key].load(Ordering::SeqCst)).collect();
        tokio::task::yield_now().await;
        for (key, count) in keys.iter().zip(seen) {
            self.counters[*key].store(count + 1, Ordering::SeqCst);
        }
        Ok(())
    }

    fn note(&self, keys: &[usize], token: u64) -> Result<(), String> {
        let mut tokens = self.tokens.lock().unwrap();
        if !tokens.0.insert(token) {
            return Err(format!("token {token} was granted twice"));
        }
        for key in keys {
            if token <= tokens.1[*key] {
                return Err(format!("key {key}: token {token} after {}", tokens.1[*key]));
            }
            tokens.1[*key] = token;
        }
        Ok(())
    }

    fn expect(&self, each: u32) -> Result<(), String> {
        match self.counters.iter().position(|counter| counter.load(Ordering::SeqCst) != each) {
            None => Ok(()),
            Some(key) => Err(format!(
                "key {key}: counter {} instead of {each}",
                self.counters[key].load(Ordering::SeqCst)
            )),
        }
    }
}

async fn contend(broker: TicketBroker) -> Check {
    let ledger = Arc::new(Ledger::new(KEYS));
    let next = Arc::new(AtomicUsize::new(0));
    let total = KEYS * EACH as usize;
    let start = Instant::now();
    let tasks: Vec<_> = (0..TASKS)
        .map(|_| {
            let (broker, ledger, next) = (broker.clone(), ledger.clone(), next.clone());
            tokio::spawn(async move {
                loop {
                    let turn = next.fetch_add(1, Ordering::Relaxed);
                    if turn >= total {
                        return Ok(());
                    }
                    // A stride that shares no factor with 32 visits every key evenly, never twice in a row.
                    let key = (turn * 13 + turn / KEYS) % KEYS;
                    let ticket = broker
                        .acquire(&format!("contend-{key}"), WAIT, LEASE, NO_BUDGET)
                        .await
                        .map_err(|error| format!("acquire: {error}"))?;
                    ledger.write(&[key], ticket.token()).await?;
                    released(ticket.release().await)?;
                }
            })
        })
        .collect();
    join(tasks).await?;
    ledger.expect(EACH)?;
    let rate = total as f64 / start.elapsed().as_secs_f64();
    Ok(format!("{total} acquires and releases, {TASKS} tasks, {KEYS} keys, {rate:.0} ops/s, counters exact, tokens rising"))
}

/// What became of the requests while nodes died. Only what the client is told is counted.
#[derive(Default)]
struct Outcomes {
    granted: AtomicUsize,
    timed_out: AtomicUsize,
    too_late: AtomicUsize,
    indeterminate: AtomicUsize,
    release_unknown: AtomicUsize,
}

/// Contends for some seconds, whatever happens to the nodes. Locks that nobody knows of end with their lease, so waits are
/// longer than that.
async fn endure(broker: TicketBroker, seconds: &str) -> Check {
    let end = Instant::now() + Duration::from_secs(seconds.parse().map_err(|_| "SECONDS is a number".to_string())?);
    let ledger = Arc::new(Ledger::new(KEYS));
    let outcomes = Arc::new(Outcomes::default());
    let tasks: Vec<_> = (0..TASKS)
        .map(|task| {
            let (broker, ledger, outcomes) = (broker.clone(), ledger.clone(), outcomes.clone());
            tokio::spawn(async move {
                for turn in 0.. {
                    if Instant::now() >= end {
                        break;
                    }
                    endure_once(&broker, &ledger, &outcomes, (task * 7 + turn) % KEYS).await?;
                }
                Ok(())
            })
        })
        .collect();
    join(tasks).await?;
    let counted: u32 = ledger.counters.iter().map(|counter| counter.load(Ordering::SeqCst)).sum();
    let granted = outcomes.granted.load(Ordering::SeqCst);
    if counted as usize != granted {
        return Err(format!("{granted} grants and {counted} counts: two held a key at once"));
    }
    Ok(format!(
        "{granted} granted, {} timed out, {} too late, {} indeterminate, {} releases unknown; counters exact, tokens rising",
        outcomes.timed_out.load(Ordering::SeqCst),
        outcomes.too_late.load(Ordering::SeqCst),
        outcomes.indeterminate.load(Ordering::SeqCst),
        outcomes.release_unknown.load(Ordering::SeqCst)
    ))
}

async fn endure_once(broker: &TicketBroker, ledger: &Ledger, outcomes: &Outcomes, key: usize) -> Result<(), String> {
    match broker.acquire(&format!("endure-{key}"), WAIT, SHORT_LEASE, NO_BUDGET).await {
        Ok(ticket) => {
            ledger.write(&[key], ticket.token()).await?;
            outcomes.granted.fetch_add(1, Ordering::SeqCst);
            match ticket.release().await {
                Ok(ReleaseOutcome::Released) => {}
                Ok(_) | Err(_) => {
                    outcomes.release_unknown.fetch_add(1, Ordering::SeqCst);
                }
            }
        }
        Err(TicketError::Timeout) => {
            outcomes.timed_out.fetch_add(1, Ordering::SeqCst);
        }
        // This client counts a lease from when it asked, and gives back what came too late for that.
        Err(TicketError::InsufficientLease) => {
            outcomes.too_late.fetch_add(1, Ordering::SeqCst);
        }
        Err(TicketError::Indeterminate) => {
            outcomes.indeterminate.fetch_add(1, Ordering::SeqCst);
        }
        Err(error) => return Err(format!("acquire: {error}")),
    }
    Ok(())
}

async fn sets(broker: TicketBroker) -> Check {
    const TURNS: u32 = 200;
    let ledger = Arc::new(Ledger::new(4));
    // Overlapping pairs in every order, and single keys between them: each key comes up in three of the six.
    let wanted: [&[usize]; 6] = [&[0, 1], &[2, 1], &[3, 2], &[0, 3], &[1], &[3]];
    let tasks: Vec<_> = wanted
        .iter()
        .map(|keys| {
            let (broker, ledger) = (broker.clone(), ledger.clone());
            let keys: Vec<usize> = keys.to_vec();
            tokio::spawn(async move {
                for _ in 0..TURNS {
                    hold_once(&broker, &ledger, &keys).await?;
                }
                Ok(())
            })
        })
        .collect();
    join(tasks).await?;
    for (key, each) in [(0, 2 * TURNS), (1, 3 * TURNS), (2, 2 * TURNS), (3, 3 * TURNS)] {
        let count = ledger.counters[key].load(Ordering::SeqCst);
        if count != each {
            return Err(format!("key {key}: counter {count} instead of {each}"));
        }
    }
    Ok(format!("{} turns of overlapping sets and single keys, counters exact, tokens rising", 6 * TURNS))
}

async fn hold_once(broker: &TicketBroker, ledger: &Ledger, keys: &[usize]) -> Result<(), String> {
    let names: Vec<String> = keys.iter().map(|key| format!("set-{key}")).collect();
    if let [name] = names.as_slice() {
        let ticket = broker
            .acquire(name, WAIT, LEASE, NO_BUDGET)
            .await
            .map_err(|error| format!("acquire {name}: {error}"))?;
        ledger.write(keys, ticket.token()).await?;
        return released(ticket.release().await);
    }
    let refs: Vec<&str> = names.iter().map(String::as_str).collect();
    let ticket = broker
        .acquire_set(&refs, WAIT, LEASE, NO_BUDGET)
        .await
        .map_err(|error| format!("acquire set {names:?}: {error}"))?;
    ledger.write(keys, ticket.token()).await?;
    released(ticket.release().await)
}

async fn rules(broker: TicketBroker) -> Check {
    wait_zero_answers_at_once(&broker).await?;
    a_wait_that_ends_is_timed_out(&broker).await?;
    a_stale_release_is_not_current(&broker).await?;
    a_full_queue_is_busy(&broker).await?;
    Ok("wait 0, a wait that ends, a stale release, a full queue: as specified".into())
}

async fn wait_zero_answers_at_once(broker: &TicketBroker) -> Result<(), String> {
    let held = acquire(broker, "zero", Duration::ZERO, LEASE).await?;
    let start = Instant::now();
    match broker.acquire("zero", Duration::ZERO, LEASE, NO_BUDGET).await {
        Err(TicketError::Timeout) if start.elapsed() < Duration::from_secs(1) => released(held.release().await),
        other => Err(format!("wait 0 on a held key: {:?} after {:?}", other.err(), start.elapsed())),
    }
}

async fn a_wait_that_ends_is_timed_out(broker: &TicketBroker) -> Result<(), String> {
    let held = acquire(broker, "ends", Duration::ZERO, LEASE).await?;
    let start = Instant::now();
    match broker.acquire("ends", Duration::from_secs(1), LEASE, NO_BUDGET).await {
        // On a machine that stalls, the client's own deadline may come before the server's T; `waits` counts how often.
        Err(TicketError::Timeout | TicketError::Indeterminate) if start.elapsed() >= Duration::from_millis(750) => {
            released(held.release().await)
        }
        other => Err(format!("a wait of 1 s: {:?} after {:?}", other.err(), start.elapsed())),
    }
}

async fn a_stale_release_is_not_current(broker: &TicketBroker) -> Result<(), String> {
    let stale = acquire(broker, "stale", Duration::ZERO, Duration::from_secs(1)).await?;
    let next = acquire(broker, "stale", Duration::from_secs(5), LEASE).await?;
    if next.token() <= stale.token() {
        return Err(format!("token {} after {}", next.token(), stale.token()));
    }
    match stale.release().await {
        Ok(ReleaseOutcome::AlreadyGoneOrNotCurrent) => released(next.release().await),
        other => Err(format!("a stale release: {other:?}")),
    }
}

async fn a_full_queue_is_busy(broker: &TicketBroker) -> Result<(), String> {
    // Of this run alone: whoever is granted the key in the end may leave it to its lease.
    let key = format!("full-{}", std::process::id());
    let held = acquire(broker, &key, Duration::ZERO, LEASE).await?;
    let waiting: Vec<_> = (0..FULL_QUEUE)
        .map(|_| {
            let (broker, key) = (broker.clone(), key.clone());
            tokio::spawn(async move { broker.acquire(&key, WAIT, LEASE, NO_BUDGET).await })
        })
        .collect();
    // Once they have all been sent, a round trip on either connection comes back after the server has queued them.
    for _ in 0..50 {
        tokio::time::sleep(Duration::from_millis(20)).await;
        released(acquire(broker, "round-trip", Duration::ZERO, LEASE).await?.release().await)?;
    }
    let answer = broker.acquire(&key, WAIT, LEASE, NO_BUDGET).await;
    // Released before the waiters are given up: that may cost the client its connection, and with it the reply.
    let release = held.release().await;
    for task in &waiting {
        task.abort();
    }
    match answer {
        Err(TicketError::Busy) => released(release),
        other => Err(format!("one more than a full queue: {:?}", other.err())),
    }
}

async fn hold(broker: TicketBroker, key: &str) -> Check {
    let ticket = acquire(&broker, key, WAIT, Duration::from_secs(3)).await?;
    println!("held {}", ticket.token());
    std::future::pending::<Check>().await
}

async fn wait(broker: TicketBroker, key: &str) -> Check {
    println!("waiting");
    let ticket = acquire(&broker, key, WAIT, LEASE).await?;
    Ok(format!("granted {}", ticket.token()))
}

async fn acquire(
    broker: &TicketBroker,
    key: &str,
    wait: Duration,
    lease: Duration,
) -> Result<ticketing::Ticket, String> {
    broker
        .acquire(key, wait, lease, NO_BUDGET)
        .await
        .map_err(|error| format!("acquire {key}: {error}"))
}

fn released(outcome: Result<ReleaseOutcome, TicketError>) -> Result<(), String> {
    match outcome {
        Ok(ReleaseOutcome::Released) => Ok(()),
        other => Err(format!("a release of what is held: {other:?}")),
    }
}

async fn join(tasks: Vec<tokio::task::JoinHandle<Result<(), String>>>) -> Result<(), String> {
    for task in tasks {
        task.await.map_err(|panic| panic.to_string())??;
    }
    Ok(())
}
