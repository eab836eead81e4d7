//! SHA-256 from blst. On a processor without SHA instructions, its assembly is faster than `sha2`.

pub fn sha256(bytes: &[u8]) -> [u8; 32] {
    let mut hash = [0; 32];
    // SAFETY: blst reads `bytes.len()` bytes and writes 32.
    unsafe { blst::blst_sha256(hash.as_mut_ptr(), bytes.as_ptr(), bytes.len()) };
    hash
}
