//! The equation of conventions "Signatures": the bytes of [S]B - [k]A are R, without the cofactor.
//! Each signature is judged by itself; one equation for a whole batch would let some pass that
//! other nodes refuse. Keys and R of small order are refused by `precheck` of core/src/ed25519.ts.
use curve25519_dalek::edwards::CompressedEdwardsY;
use curve25519_dalek::{EdwardsPoint, Scalar};
use sha2::{Digest, Sha512};

use crate::tables;

pub struct Signed<'a> {
    pub key: &'a [u8; 32],
    pub r: &'a [u8; 32],
    pub s: &'a [u8; 32],
    pub message: &'a [u8],
}

/// [S]B - [k]A; None where S is too large or the key is no point.
fn expected_r(signed: &Signed) -> Option<EdwardsPoint> {
    let s = Scalar::from_canonical_bytes(*signed.s).into_option()?;
    let digest = Sha512::new_with_prefix(signed.r)
        .chain_update(signed.key)
        .chain_update(signed.message)
        .finalize();
    let k = Scalar::from_bytes_mod_order_wide(&digest.into());
    if let Some(table) = tables::of(signed.key) {
        return Some(EdwardsPoint::mul_base(&s) - table * &k);
    }
    // The point is negated, not k: the two differ for a key with a part of small order.
    let minus_key = -CompressedEdwardsY(*signed.key).decompress()?;
    Some(EdwardsPoint::vartime_double_scalar_mul_basepoint(
        &k, &minus_key, &s,
    ))
}

pub fn verdicts(items: &[Signed]) -> Vec<u8> {
    let (places, points): (Vec<usize>, Vec<EdwardsPoint>) = items
        .iter()
        .enumerate()
        .filter_map(|(place, signed)| Some((place, expected_r(signed)?)))
        .unzip();
    let mut verdicts = vec![0; items.len()];
    // Together they need one inversion, which is a seventh of a signature's time.
    for (place, r) in places
        .into_iter()
        .zip(EdwardsPoint::compress_batch_alloc(&points))
    {
        if r.as_bytes() == items[place].r {
            verdicts[place] = 1;
            tables::note_good(items[place].key);
        }
    }
    verdicts
}
