//! What is kept of a key that has signed before: its point, and that point times 2^128. With both,
//! the library needs half the doublings. All threads of a process share them. None is ever thrown
//! out: homes sign in turn, so the one that was used longest ago is always the next.
use std::collections::HashMap;
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};

use curve25519_dalek::{EdwardsPoint, Scalar};

type Key = [u8; 32];

/// -A and -[2^128]A. The point is negated, not its scalar: the two differ for a key with a part of
/// small order.
pub type Points = [EdwardsPoint; 2];

/// Of 400 bytes each: room for 100,000 homes and their meters. Further keys are verified as at
/// their first signature.
const MAX_KEYS: usize = 225_000;

fn known() -> MutexGuard<'static, HashMap<Key, &'static Points>> {
    static KNOWN: LazyLock<Mutex<HashMap<Key, &'static Points>>> = LazyLock::new(Mutex::default);
    KNOWN.lock().unwrap_or_else(PoisonError::into_inner)
}

pub fn points_of(key: &Key) -> Option<&'static Points> {
    known().get(key).copied()
}

pub fn count() -> usize {
    known().len()
}

/// After a good signature only: who has not the key cannot fill the memory with it.
pub fn remember(key: &Key, minus_key: &EdwardsPoint) {
    let mut known = known();
    if known.len() >= MAX_KEYS {
        return;
    }
    known.entry(*key).or_insert_with(|| {
        let shift = Scalar::from(u128::MAX) + Scalar::ONE;
        let high =
            EdwardsPoint::vartime_double_scalar_mul_basepoint(&shift, minus_key, &Scalar::ZERO);
        Box::leak(Box::new([*minus_key, high]))
    });
}
