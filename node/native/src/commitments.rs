//! Vector Pedersen commitments on ristretto255 (market-sharing 2), as
//! core/src/sharingCommitments.ts computes them.
use curve25519_dalek::ristretto::{CompressedRistretto, RistrettoPoint};
use curve25519_dalek::scalar::Scalar;
use curve25519_dalek::traits::VartimeMultiscalarMul;
use std::cell::RefCell;
use std::collections::HashMap;

/// The uniform bytes that map to a generator.
pub type Seed = [u8; 64];

thread_local! {
    /// The caller has fewer than 700 generators.
    static GENERATORS: RefCell<HashMap<Seed, RistrettoPoint>> = RefCell::default();
}

fn derive_generator(seed: &Seed) -> RistrettoPoint {
    GENERATORS.with_borrow_mut(|known| {
        *known
            .entry(*seed)
            .or_insert_with(|| RistrettoPoint::from_uniform_bytes(seed))
    })
}

/// None if the blinding is not a canonical scalar.
pub fn commit(terms: &[(&Seed, i64)], blinding: &[u8], blinding_seed: &Seed) -> Option<[u8; 32]> {
    let blinding = Scalar::from_canonical_bytes(blinding.try_into().ok()?).into_option()?;
    let scalars = terms
        .iter()
        .map(|(_, value)| Scalar::from(value.unsigned_abs()));
    let points = terms.iter().map(|(seed, value)| {
        let generator = derive_generator(seed);
        if *value < 0 { -generator } else { generator }
    });
    // Only the values take the variable-time path; `*` is constant-time.
    let values = RistrettoPoint::vartime_multiscalar_mul(scalars, points);
    let mask = derive_generator(blinding_seed) * blinding;
    Some((values + mask).compress().to_bytes())
}

/// None if one of them is not the canonical encoding of an element.
pub fn sum(commitments: &[&[u8; 32]]) -> Option<[u8; 32]> {
    let sum: Option<RistrettoPoint> = commitments
        .iter()
        .map(|bytes| CompressedRistretto(**bytes).decompress())
        .sum();
    Some(sum?.compress().to_bytes())
}
