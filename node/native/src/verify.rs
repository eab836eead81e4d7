//! The equation of conventions "Signatures": the bytes of [S]B - [k]A are R, without the cofactor.
//! Each signature is judged by itself; one equation for a whole batch would let some pass that
//! other nodes refuse. Keys and R of small order are refused by `precheck` of core/src/ed25519.ts.
use curve25519_dalek::edwards::CompressedEdwardsY;
use curve25519_dalek::scalar::HalfWidthScalar;
use curve25519_dalek::{EdwardsPoint, Scalar};
use sha2::{Digest, Sha512};

use crate::keys;

pub struct Signed<'a> {
    pub key: &'a [u8; 32],
    pub r: &'a [u8; 32],
    pub s: &'a [u8; 32],
    pub message: &'a [u8],
}

struct Expected {
    /// [S]B - [k]A.
    r: EdwardsPoint,
    /// -A, where the key is not known yet.
    new_key: Option<EdwardsPoint>,
}

/// None where S is too large or the key is no point.
fn expected(signed: &Signed) -> Option<Expected> {
    let s = Scalar::from_canonical_bytes(*signed.s).into_option()?;
    let digest = Sha512::new_with_prefix(signed.r)
        .chain_update(signed.key)
        .chain_update(signed.message)
        .finalize();
    let k = Scalar::from_bytes_mod_order_wide(&digest.into());
    if let Some([low, high]) = keys::points_of(signed.key) {
        let k_low = HalfWidthScalar::from_bytes(*k.as_bytes().first_chunk()?);
        let k_high = HalfWidthScalar::from_bytes(*k.as_bytes().last_chunk()?);
        let r = EdwardsPoint::vartime_triple_scalar_mul_basepoint(&k_low, low, &k_high, high, &s);
        return Some(Expected { r, new_key: None });
    }
    let minus_key = -CompressedEdwardsY(*signed.key).decompress()?;
    Some(Expected {
        r: EdwardsPoint::vartime_double_scalar_mul_basepoint(&k, &minus_key, &s),
        new_key: Some(minus_key),
    })
}

pub fn verdicts(items: &[Signed]) -> Vec<u8> {
    let found: Vec<(usize, Expected)> = items
        .iter()
        .enumerate()
        .filter_map(|(place, signed)| Some((place, expected(signed)?)))
        .collect();
    let points: Vec<EdwardsPoint> = found.iter().map(|(_, one)| one.r).collect();
    let mut verdicts = vec![0; items.len()];
    // Together they need one inversion, where each alone would need its own.
    for ((place, one), r) in found
        .iter()
        .zip(EdwardsPoint::compress_batch_alloc(&points))
    {
        if r.as_bytes() == items[*place].r {
            verdicts[*place] = 1;
            if let Some(minus_key) = &one.new_key {
                keys::remember(items[*place].key, minus_key);
            }
        }
    }
    verdicts
}
