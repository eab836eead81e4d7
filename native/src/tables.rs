//! Which keys get a table of their multiples. All threads of a process share them. None is ever
//! thrown out: homes sign in turn, so the one that was used longest ago is always the next.
use std::collections::HashMap;
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};

use curve25519_dalek::edwards::{CompressedEdwardsY, EdwardsBasepointTable};
use curve25519_dalek::traits::BasepointTable;

type Key = [u8; 32];

/// Of 30 kB each.
const MAX_TABLES: usize = 2048;
/// Good signatures of a key before it is worth a table.
const SIGNATURES_BEFORE: u8 = 4;
/// Good signatures of any keys between two new tables. A table takes as long as some twenty
/// signatures of libsodium, and all homes would ask for theirs in the same period.
const SIGNATURES_BETWEEN: u32 = 96;
/// Keys without a table that are counted; then the count begins anew.
const MAX_COUNTED: usize = 100_000;

#[derive(Default)]
struct Known {
    tables: HashMap<Key, &'static EdwardsBasepointTable>,
    counts: HashMap<Key, u8>,
    since_last_table: u32,
}

fn known() -> MutexGuard<'static, Known> {
    static KNOWN: LazyLock<Mutex<Known>> = LazyLock::new(Mutex::default);
    KNOWN.lock().unwrap_or_else(PoisonError::into_inner)
}

pub fn of(key: &Key) -> Option<&'static EdwardsBasepointTable> {
    known().tables.get(key).copied()
}

pub fn count() -> usize {
    known().tables.len()
}

/// Only good signatures count: who has not the key cannot have a table made for it.
pub fn note_good(key: &Key) {
    let mut known = known();
    known.since_last_table = known.since_last_table.saturating_add(1);
    if known.tables.len() >= MAX_TABLES || known.tables.contains_key(key) {
        return;
    }
    if known.counts.len() >= MAX_COUNTED {
        known.counts.clear();
    }
    let count = known.counts.entry(*key).or_default();
    *count = count.saturating_add(1);
    if *count < SIGNATURES_BEFORE || known.since_last_table < SIGNATURES_BETWEEN {
        return;
    }
    if let Some(point) = CompressedEdwardsY(*key).decompress() {
        let table = Box::leak(Box::new(EdwardsBasepointTable::create(&point)));
        known.tables.insert(*key, table);
        known.counts.remove(key);
        known.since_last_table = 0;
    }
}
