"""Verdicts of the verifier in Python (examples/programs/verify.py) over a list of cases on stdin, as
JSON: {"vectors": light.json, "genesis", "files": [...]}. Prints {name: verdict}. Run by light.test.ts.
"""
import json
import sys

sys.path.insert(0, sys.argv[1])
import verify  # noqa: E402
from verify import unhex  # noqa: E402


def verdict(check):
    try:
        check()
        return "ok"
    except verify.Refused as refused:
        return str(refused)


def believe(case, chain, signed):
    pairs = lambda members: [list(map(unhex, member)) for member in members]  # noqa: E731
    old = case["trusted"]
    trusted = {"height": int(old["height"]), "time": int(old["time"]), "next": pairs(old["nextSet"])}
    given = {name: unhex(signed[name]) for name in ("header", "certificate")}
    given.update({"set": pairs(case["set"]), "beaconListRoot": unhex(case["beaconListRoot"])})
    period, versions = int(chain["trustingPeriodMs"]), chain["knownVersions"]
    verify.believe(given, trusted, int(case["now"]), unhex(chain["chainId"]), period, versions)


def leaf(tree, case):
    key, value, proof = (unhex(case.get(name)) for name in ("key", "value", "proof"))
    verify.check_leaf(unhex(tree["root"]), case["kind"], key, value, proof)


asked = json.load(sys.stdin)
vectors, found = asked["vectors"], {}
chain, tree = vectors["chain"], vectors["tree"]
for case in chain["cases"]:
    found["chain " + case["name"]] = verdict(lambda: believe(case, chain, case))
for group in ("presence", "absence", "refused"):
    for place, case in enumerate(tree[group]):
        found[f"tree {group} {place}"] = verdict(lambda: leaf(tree, case))
for part in ("event", "eventWithSalt"):
    event = vectors[part]
    head = verify.read_header(unhex(event["trustedHeader"]))
    for case in [{"why": "holds", "proof": event["proof"]}, *event["refused"]]:
        proof = unhex(case["proof"])
        found[f"{part} {case['why']}"] = verdict(lambda: verify.read_event(head, proof))
for place, doc in enumerate(asked["files"]):
    found[f"file {place}"] = verdict(lambda: verify.check_file(doc, asked["genesis"]))
json.dump(found, sys.stdout)
