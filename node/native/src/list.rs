//! The root of a list by RFC 6962 2.1, as `listRoot` of core/src/merkle.ts gives it.
use sha2::{Digest, Sha256};

pub fn root(items: &[&[u8]]) -> [u8; 32] {
    let hasher = match items {
        [] => Sha256::new(),
        [item] => Sha256::new_with_prefix([0]).chain_update(item),
        _ => {
            let (left, right) = items.split_at(items.len().next_power_of_two() / 2);
            Sha256::new_with_prefix([1])
                .chain_update(root(left))
                .chain_update(root(right))
        }
    };
    hasher.finalize().into()
}
