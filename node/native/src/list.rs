//! The root of a list by RFC 6962 2.1, as `listRoot` of core/src/merkle.ts gives it.
use crate::hash::sha256;

pub fn root(items: &[&[u8]]) -> [u8; 32] {
    match items {
        [] => sha256(&[]),
        [item] => sha256(&[&[0], *item].concat()),
        _ => {
            let (left, right) = items.split_at(items.len().next_power_of_two() / 2);
            let mut node = [1; 65];
            node[1..33].copy_from_slice(&root(left));
            node[33..].copy_from_slice(&root(right));
            sha256(&node)
        }
    }
}
