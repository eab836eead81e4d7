"""Checks proofs of a Busbar chain without any code of Busbar.

Needs Python 3.15 and the package `cryptography`. FILE is what `busbar account show --proof --out`
wrote, GENESIS the genesis file, whose validators are trusted:
    python3 verify.py FILE GENESIS
The rules and their numbers are in docs/spec/light-clients.md.
"""
import hashlib
import json
import sys

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

AHEAD_MS = 10_000
VERSIONS = (1, 2, 3, 4, 5, 6, 7, 8, 9, 10)
EMPTY = bytes(32)
LEAF_FORMS = ([bytes, bytes], [type(None), bytes])
ROW_KINDS = {
    "home": (2, 16, 18, 19, 24, 26, 40, 41, 45, 60, 61, 63, 95, 145, 96),
    "meter": (10, 12, 184),
    "index": (17, 27, 52, 91, 148),
}


class Refused(Exception):
    """Its text is the code."""


def sha(*parts):
    return hashlib.sha256(b"".join(parts)).digest()


# Bytes (conventions "Bytes"): a value has one encoding, and anything else is refused.


def write(value):
    """Arrays, bytes, ASCII text, and integers: `int` of 32 bits, ("wide", n) of 64."""
    if value is None:
        return b"\xc0"
    if isinstance(value, bool):
        return b"\xc3" if value else b"\xc2"
    if isinstance(value, tuple):
        large = value[1] >= 1 << 63
        return (b"\xcf" if large else b"\xd3") + value[1].to_bytes(8, "big", signed=not large)
    if isinstance(value, int):
        return bytes([value]) if value < 0x80 else sized(0xCC, value)
    if isinstance(value, bytes):
        return sized(0xC4, len(value)) + value
    if isinstance(value, str):
        return (short(0xA0, value) if len(value) < 32 else sized(0xD9, len(value))) + value.encode()
    head = short(0x90, value) if len(value) < 16 else b"\xdc" + len(value).to_bytes(2, "big")
    return head + b"".join(map(write, value))


def short(first, value):
    return bytes([first | len(value)])


def sized(first, number):
    """A number in 1, 2 or 4 bytes, behind the byte that says so."""
    step = 0 if number < 0x100 else 1 if number < 0x10000 else 2
    return bytes([first + step]) + number.to_bytes(1 << step, "big")


def read(data, code):
    """The value of which these are the bytes."""
    try:
        value, end = read_at(data, 0)
    except (IndexError, UnicodeDecodeError):
        raise Refused(code)
    if end != len(data) or write(value) != data:
        raise Refused(code)
    return value


def read_at(data, at):
    first = data[at]
    at += 1

    def number(size):
        if at + size > len(data):
            raise IndexError
        return int.from_bytes(data[at : at + size], "big"), at + size

    def part(size, start):
        if start + size > len(data):
            raise IndexError
        return data[start : start + size], start + size

    if first < 0x80:
        return first, at
    if first in (0xC0, 0xC2, 0xC3):
        return {0xC0: None, 0xC2: False, 0xC3: True}[first], at
    if first in (0xCC, 0xCD, 0xCE):
        return number(1 << (first - 0xCC))
    if first in (0xCF, 0xD3):
        value, end = number(8)
        return ("wide", value - (1 << 64) if first == 0xD3 and value >> 63 else value), end
    if first in (0xC4, 0xC5, 0xC6):
        return part(*number(1 << (first - 0xC4)))
    if 0xA0 <= first < 0xC0 or first == 0xD9:
        text, end = part(first & 0x1F, at) if first < 0xC0 else part(*number(1))
        return text.decode("ascii"), end
    if 0x90 <= first < 0xA0 or first == 0xDC:
        count, at = (first & 0x0F, at) if first < 0xA0 else number(2)
        items = []
        for _ in range(count):
            item, at = read_at(data, at)
            items.append(item)
        return items, at
    raise IndexError


def fields(data, forms, code):
    """Reads an array whose fields have these forms: a type, or a number of bytes."""
    values = read(data, code)
    if not isinstance(values, list) or len(values) != len(forms):
        raise Refused(code)
    for value, form in zip(values, forms):
        if form not in (type(value), len(value) if type(value) is bytes else None):
            raise Refused(code)
    return [value[1] if isinstance(value, tuple) else value for value in values]


# Lists (RFC 6962) and the tree of the state (2).


def root_of(items):
    if len(items) < 2:
        return sha(b"\0", items[0]) if items else sha()
    half = 1 << ((len(items) - 1).bit_length() - 1)
    return sha(b"\1", root_of(items[:half]), root_of(items[half:]))


def fold(leaf, index, count, path):
    """The root that a path leads to from the hash of an item."""
    if not 0 <= index < count or any(type(step) is not bytes or len(step) != 32 for step in path):
        raise Refused("BAD_PROOF")
    turns, last = [], count - 1
    while last:
        if index % 2 or index != last:
            turns.append(index % 2 == 1)
        index, last = index // 2, last // 2
    if len(turns) != len(path):
        raise Refused("BAD_PROOF")
    for step, is_right in zip(path, turns):
        leaf = sha(b"\1", step, leaf) if is_right else sha(b"\1", leaf, step)
    return leaf


def fold_leaf(kind, key, value, proof):
    """The root of a tree in which a leaf has this value; None: there is no such leaf (2.2)."""
    values = read(proof, "BAD_PROOF")
    forms = ([int, bytes, list, list], [int, bytes, list, type(None)])
    if type(values) is not list or [type(part) for part in values] not in forms:
        raise Refused("BAD_PROOF")
    depth, bitmap, siblings, end = values
    path, bits = number_of(sha(b"\2", bytes([kind]), key)), int.from_bytes(bitmap, "little")
    hashes = [part for part in siblings + (end or []) if type(part) is bytes and len(part) == 32]
    there = None if end is None or len(hashes) < 2 else number_of(hashes[-2])
    holds = (
        (end is None or len(end) == 2)
        and len(hashes) == len(siblings) + len(end or [])
        and (depth <= 256 and len(bitmap) == (depth + 7) // 8 and not bits >> depth)
        and (bin(bits).count("1") == len(siblings) and EMPTY not in siblings)
        and (there == path and end[1] == sha(value) if value is not None else there != path)
        and (there is None or not (there ^ path) >> (256 - depth))
    )
    if not holds:
        raise Refused("BAD_PROOF")
    node = EMPTY if end is None else sha(b"\0", *end)
    for level in reversed(range(depth)):
        other = siblings.pop() if bits >> level & 1 else EMPTY
        node = sha(other, node) if path >> (255 - level) & 1 else sha(node, other)
    return node


def require(holds):
    if not holds:
        raise Refused("BAD_PROOF")


def check_leaf(root, kind, key, value, proof):
    """Whether a key has this value under a state root, in either layout; None: it is absent."""
    parts = read(proof, "BAD_PROOF")
    if type(parts) is not list or parts[:1] != ["sheets/1"]:
        return require(fold_leaf(kind, key, value, proof) == root)
    require(len(parts) == 5 and type(parts[1]) is bytes)
    _, own, number_leaf, sheet_leaf, row = parts
    tree = fold_leaf(kind, key, value if row is None else None, own)
    require(sha(b"\5", tree) == root)

    def proven(leaf_kind, leaf_key, leaf):
        require(type(leaf) is list and [type(part) for part in leaf] in LEAF_FORMS)
        require(fold_leaf(leaf_kind, leaf_key, *leaf) == tree)
        return leaf[0] and read(leaf[0], "BAD_PROOF")

    owner = next((name for name, kinds in ROW_KINDS.items() if kind in kinds), None)
    size = 8 if owner == "index" else 20
    at = 0 if owner == "meter" else len(key) - size - (8 if kind == 96 else 0)
    if owner is None or not 0 <= at <= len(key) - size or (value is not None and row is None):
        return require(parts[2:] == [None] * 3)
    name, rest = key[at : at + size], key[:at] + key[at + size :]
    if owner == "index":
        require(number_leaf is None)
        given = [owner, number_of(name)]
    else:
        given = proven(181, name, number_leaf)
    if given is None or given[0] != owner or given[1] >> 20:
        return require(parts[3:] == [None] * 2)
    sheet = proven(182, bytes([kind]) + rest, sheet_leaf)
    require(row is None if sheet is None else fold_row(given[1], value, row) == sheet[2])


def fold_row(number, value, row):
    """The root of a sheet in which a row has this value (2.3)."""
    salt_type = type(None) if value is None else bytes
    require(type(row) is list and [type(part) for part in row] == [salt_type, int, list])
    salt, bits, siblings = row
    require(all(type(one) is bytes and len(one) == 32 and one != EMPTY for one in siblings))
    require(not bits >> 20 and bin(bits).count("1") == len(siblings))
    require(value is None or len(salt) == 16)
    node = EMPTY if value is None else sha(salt, value)
    for level in range(20):
        other = siblings.pop(0) if bits >> level & 1 else EMPTY
        if node != EMPTY or other != EMPTY:
            node = sha(other, node) if number >> level & 1 else sha(node, other)
    return node


def number_of(data):
    return int.from_bytes(data, "big")


# Headers (1, 3). A set is a list of (id, public key).

NAMES = (
    "tag version chain height round time proposer parent commit txs receipts state set next_set "
    "draw params history beacon beacon_proof flags"
).split()
FORMS = [str, int, 32, tuple, int, tuple] + [32] * 12 + [bytes, int]


def read_header(data, code="BAD_HEADER"):
    head = dict(zip(NAMES, fields(data, FORMS, code)))
    if head["tag"] != "header" or len(head["beacon_proof"]) not in (0, 96):
        raise Refused(code)
    return {**head, "hash": sha(data)}


def check_set(members, beacon_root, wanted):
    ids = [member[0] for member in members]
    root = sha(root_of([write(member) for member in members]), beacon_root)
    if ids != sorted(set(ids)) or root != wanted:
        raise Refused("SET_MISMATCH")


def signers_of(certificate, head, members):
    """Keys that signed the commit of a header; every signature has to hold."""
    form = [tuple, int, bytes, int, bytes, list]
    height, number, block, step, bitmap, signatures = fields(certificate, form, "BAD_CERTIFICATE")
    bits = int.from_bytes(bitmap, "little")
    places = [place for place in range(len(bitmap) * 8) if bits >> place & 1]
    is_of_block = (height, block, step) == (head["height"], head["hash"], 2)
    sizes = (len(bitmap), len(signatures), bits >> len(members))
    if not is_of_block or sizes != ((len(members) + 7) // 8, len(places), 0):
        raise Refused("BAD_CERTIFICATE")
    message = write(["precommit", head["chain"], ("wide", height), number, block])
    for place, signature in zip(places, signatures):
        try:
            Ed25519PublicKey.from_public_bytes(members[place][1]).verify(signature, message)
        except (InvalidSignature, ValueError, TypeError):
            raise Refused("BAD_CERTIFICATE")
    if len(places) <= 2 * len(members) // 3:
        raise Refused("NO_QUORUM")
    return {members[place][1] for place in places}


def believe(given, trusted, now, chain, period, versions=VERSIONS):
    """The header, if the rules 3.2 let a client believe it."""
    head, members = read_header(given["header"]), given["set"]
    reasons = (
        ("WRONG_CHAIN", head["chain"] != chain),
        ("UNKNOWN_VERSION", head["version"] not in versions),
        ("NOT_NEWER", head["height"] <= trusted["height"]),
        ("TIME_NOT_AFTER", head["time"] <= trusted["time"]),
        ("FROM_FUTURE", head["time"] > now + AHEAD_MS),
        ("TRUST_EXPIRED", now - trusted["time"] >= period),
    )
    for code, holds in reasons:
        if holds:
            raise Refused(code)
    check_set(members, given["beaconListRoot"], head["set"])
    signers = signers_of(given["certificate"], head, members)
    known = {key for _, key in trusted["next"]}
    follows = head["height"] == trusted["height"] + 1 and members == trusted["next"]
    if not follows and 3 * len(signers & known) <= len(trusted["next"]):
        raise Refused("TOO_LITTLE_OVERLAP")
    return head


def read_event(trusted, proof):
    """Block and line of an event under a trusted header (4.2)."""
    form = [bytes, int, int, list, 32, str, int, int, list, bytes, tuple, list]
    if proof[:1] == b"\x9d":  # A thirteenth field is the event's salt (4.2a).
        form.append(16)
    line, *rest = fields(proof, form, "BAD_PROOF")
    index, count, path, tx, code, place, receipts, up, header, headers, back, *salt = rest
    head = read_header(header, "BAD_PROOF")
    lines_root = fold(sha(b"\0", *salt, line), index, count, path)
    receipt = write([tx, code, count, lines_root] + ([True] if salt else []))
    holds = (
        head["chain"] == trusted["chain"]
        and headers == trusted["height"] - 1
        and fold(sha(b"\0", receipt), place, receipts, up) == head["receipts"]
        and fold(sha(b"\0", head["hash"]), head["height"] - 1, headers, back) == trusted["history"]
    )
    if not holds:
        raise Refused("BAD_PROOF")
    return head, line


# What is checked: the file of a command.


def unhex(text):
    return None if text is None else bytes.fromhex(text)


def set_of(given):
    return [[unhex(one["id"]), unhex(one["publicKey"])] for one in given["set"]]


def check_file(doc, genesis):
    """Follows the headers from genesis on, then checks what stands under the last one."""
    chain = unhex(doc["chainId"])
    keys = [unhex(validator["publicKey"]) for validator in genesis["validators"]]
    first = sorted([sha(write(["account", chain, key]))[:20], key] for key in keys)
    trusted = {"height": 0, "time": -1, "next": first}
    for hop in doc["hops"]:
        parts = {name: unhex(hop[name]) for name in ("header", "certificate", "beaconListRoot")}
        head = believe({**parts, "set": set_of(hop)}, trusted, 1 << 62, chain, 1 << 63)
        after = hop.get("next", hop)
        check_set(set_of(after), unhex(after["beaconListRoot"]), head["next_set"])
        trusted = {**head, "next": set_of(after)}
    for leaf in doc.get("leaves", []):
        key, value, proof = (unhex(leaf[name]) for name in ("key", "value", "proof"))
        check_leaf(head["state"], int(leaf["kind"]), key, value, proof)
    for proof in doc.get("events", []):
        read_event(head, unhex(proof))
    return head


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    with open(sys.argv[1]) as proofs, open(sys.argv[2]) as trust:
        found = check_file(json.load(proofs), json.load(trust))
    print(f"proved: block {found['height']} of chain {found['chain'].hex()}")
