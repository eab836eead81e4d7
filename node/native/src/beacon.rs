//! BLS signatures of heralds (consensus 4.5f), as core/src/beaconKey.ts makes and judges them.
use blst::BLST_ERROR::BLST_SUCCESS;
use blst::min_pk::{PublicKey, SecretKey, Signature};

pub fn sign(secret: &[u8], message: &[u8], suite: &[u8]) -> Option<[u8; 96]> {
    Some(
        SecretKey::from_bytes(secret)
            .ok()?
            .sign(message, suite, &[])
            .compress(),
    )
}

/// Other lengths, points of other groups and infinity are refused.
pub fn verify(key: &[u8], message: &[u8], signature: &[u8], suite: &[u8]) -> bool {
    let (Ok(key), Ok(signature)) = (PublicKey::uncompress(key), Signature::uncompress(signature))
    else {
        return false;
    };
    key.validate().is_ok()
        && signature.validate(true).is_ok()
        && signature.verify(false, message, suite, &[], &key, false) == BLST_SUCCESS
}
