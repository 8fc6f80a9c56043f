"""Usage: timings.py BEGAN REPAIRED < kubelet.log, with both times in seconds since the epoch.

Prints for how long no pod was ready since BEGAN. It also prints the longest start of a JVM, until the startup probe
succeeded, and the longest delay from then, or from REPAIRED if that is later, until the pod was ready. Workers do not count.
"""
import datetime
import sys
import time

began, repaired = map(int, sys.argv[1:])
ready, last, previous = set(), {}, began
outage = start = delay = 0
for line in sys.stdin:
    stamp, pod, address, event = line.split()[:4]
    at = int(datetime.datetime.strptime(stamp, "%Y-%m-%dT%H:%M:%S%z").timestamp())
    if at > previous:
        outage += 0 if ready else at - previous
        previous = at
    if pod.startswith("worker"):
        continue
    last[address, event] = at
    if event == "alive" and at >= began:
        start = max(start, at - last[address, "started"])
    elif event == "ready":
        ready.add(address)
        delay = max(delay, at - max(last[address, "alive"], repaired))
    elif event in ("unready", "exited", "terminating", "died"):
        ready.discard(address)
outage += 0 if ready else int(time.time()) - previous
print(f"{outage} s without service, a delay of {delay} s, a JVM start of {start} s")
