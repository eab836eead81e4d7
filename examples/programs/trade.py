"""Buys energy through your running home. It needs Python 3.15 and no package.

    BUSBAR_URL=http://127.0.0.1:9500 BUSBAR_TOKEN=... python3 trade.py 0.5 0.25

The arguments are the kWh and the highest price per kWh. The token needs a daily limit.
"""
import json
import os
import re
import sys
from decimal import Decimal
from urllib.error import HTTPError
from urllib.request import Request, urlopen


def call(method: str, **params: str) -> dict:
    body = json.dumps({"jsonrpc": "2.0", "id": 1, "method": method, "params": params}).encode()
    token = os.environ["BUSBAR_TOKEN"]
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
    try:
        response = urlopen(Request(os.environ["BUSBAR_URL"], body, headers))
    except HTTPError as refusal:
        response = refusal
    with response:
        reply = json.load(response)
    if "error" in reply:
        sys.exit(f"{method}: {reply['error']['message']} {reply['error'].get('data', '')}")
    return reply["result"]


def parse_units(amount: str, decimals: int) -> str:
    if not re.fullmatch(rf"\d+(\.\d{{1,{decimals}}})?", amount):
        sys.exit(f"{amount}: expected a number such as 0.25, with at most {decimals} decimals")
    return f"{Decimal(amount).scaleb(decimals):f}"


def format_units(units: str, decimals: int) -> str:
    return f"{Decimal(units).scaleb(-decimals).normalize():f}"


kwh, price = sys.argv[1:]
balance = call("my_balance")
decimals = balance["priceDecimals"]
print("balance", format_units(balance["available"], balance["moneyDecimals"]), balance["currency"])

amounts = {"energyWh": parse_units(kwh, 3), "price": parse_units(price, decimals)}
order = call("my_order", side="buy", **amounts)["order"]
while not order["isFinal"]:
    order = call("my_order_get", id=order["id"], waitMs="20000")["order"]

if order["state"] == "filled":
    paid = format_units(order["filledPrice"], decimals)
    print("bought", format_units(order["filledWh"], 3), "kWh at", paid)
else:
    print(order["state"], order["code"] or "")
