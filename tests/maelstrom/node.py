#!/usr/bin/env python3
"""A threaded node for echo, unique-ids and broadcast, for the tests of `netsplit test`.

An argument names a way to misbehave; see `misbehave` and `handle`.
"""
import json
import os
import random
import subprocess
import sys
import threading
import time
import uuid

variant = sys.argv[1] if len(sys.argv) > 1 else ""
lock = threading.Lock()
started = time.monotonic()
node_id = None
values = set()
unacknowledged = {}  # by peer


def send(to, body):
    print(json.dumps({"src": node_id, "dest": to, "body": body}), flush=True)


def resend():
    while True:
        time.sleep(random.uniform(0.3, 0.6))
        with lock:
            for peer, missing in unacknowledged.items():
                if missing:
                    send(peer, {"type": "gossip", "values": sorted(missing)})


def misbehave(body):
    """Returns the fields of the response to an echo."""
    if variant == "exit":
        raise RuntimeError("the disk is full")
    if variant == "chatter":
        print("got a message!", flush=True)
    if variant == "stranger":
        send("n99", {"type": "hello"})
    if variant == "children":
        subprocess.Popen(["sleep", "600"])
        with open(sys.argv[2], "a", encoding="utf-8") as groups:
            print(os.getpgid(0), file=groups)
    while variant in ("spin", "children"):
        pass
    while variant == "flood":
        print("x" * 100000, end="")
    if variant == "outside":  # depends on a file that outlives the run
        with open(sys.argv[2], "a", encoding="utf-8") as file:
            file.write("x")
            return {"echo": file.tell()}
    if variant == "large":
        return {"echo": body["echo"], "padding": "x" * 100000}
    if variant == "markup":
        send(node_id, {"type": '<script>"', "<b>": "</svg>\r\x01\\"})
        return {"echo": '</text>"}\n{:type :ok'}
    return {} if variant == "incomplete" else {"echo": body["echo"]}


def handle(sender, body):
    """Returns the fields of the response, or None if there is no response."""
    global node_id
    kind = body["type"]
    if kind == "init":
        node_id = body["node_id"]
        unacknowledged.update({peer: set() for peer in body["node_ids"] if peer != node_id})
        return None if variant == "mute" else {}
    if kind == "echo":
        return misbehave(body)
    if kind == "generate":
        return {"id": [uuid.uuid4().int, time.time(), os.getpid(), hash(node_id)]}
    if variant == "storm" and kind in ("broadcast", "relay"):
        for peer in unacknowledged:
            send(peer, {"type": "relay"})
    if kind == "broadcast":
        values.add(body["message"])
        for missing in unacknowledged.values():
            missing.add(body["message"])
    if kind == "gossip":
        values.update(body["values"])
        return {"values": body["values"]}
    if kind == "gossip_ok":
        unacknowledged[sender].difference_update(body["values"])
    if kind == "read" and variant == "tired" and node_id == "n2" and time.monotonic() > started + 5:
        return None
    if kind == "list_committed_offsets":
        return {"offsets": "banana"}
    if variant == "refuse" and kind in ("read", "cas"):
        return {"type": "error", "code": int(sys.argv[2])}
    if kind == "read":
        return {"messages": sorted(values)}
    return {} if kind in ("broadcast", "topology", "write") else None


threading.Thread(target=resend, daemon=True).start()
for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    with lock:
        fields = handle(message["src"], request)
        if fields is not None:
            header = {"type": request["type"] + "_ok", "in_reply_to": request.get("msg_id")}
            send(message["src"], header | fields)
