// Creates the TUN device "line", and hands each packet that is routed to it back to the kernel after a delay, in order.
// Each line of input sets the delay in microseconds, and is answered with an empty line. Ends with its input.
// It stands in for netem, which not every kernel has, and is written in C because Java 17 cannot open a TUN device.
#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <poll.h>
#include <sched.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

enum { CAPACITY = 4096, MTU = 1500, SECOND = 1000000000 };

static struct packet {
    int64_t due;
    ssize_t length;
    char bytes[MTU];
} ring[CAPACITY];

static int64_t now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return (int64_t) time.tv_sec * SECOND + time.tv_nsec;
}

int main(void) {
    struct ifreq device = {.ifr_name = "line", .ifr_flags = IFF_TUN | IFF_NO_PI};
    int tun = open("/dev/net/tun", O_RDWR);
    if (tun < 0 || ioctl(tun, TUNSETIFF, &device) < 0) err(1, "cannot create the TUN device");
    if (sched_setscheduler(0, SCHED_FIFO, &(struct sched_param) {.sched_priority = 1}) < 0) {
        warn("without real-time priority, packets also wait for a free core");
    }
    int64_t delay = 0, received = 0, sent = 0;
    for (;;) {
        struct packet *oldest = &ring[sent % CAPACITY], *vacant = &ring[received % CAPACITY];
        int64_t left = sent < received ? oldest->due - now() : SECOND;
        if (left <= 0) {
            if (write(tun, oldest->bytes, oldest->length) < 0) err(1, "cannot write a packet");
            sent++;
            continue;
        }
        // While the ring is full, packets wait in the queue of the device.
        struct pollfd ready[] = {{STDIN_FILENO, POLLIN, 0}, {tun, POLLIN, 0}};
        struct timespec timeout = {left / SECOND, left % SECOND};
        if (ppoll(ready, received - sent < CAPACITY ? 2 : 1, &timeout, NULL) < 0) err(1, "cannot poll");
        if (ready[0].revents) {
            char request[32];
            if (!fgets(request, sizeof request, stdin)) return 0;
            delay = 1000 * atoll(request);
            dprintf(STDOUT_FILENO, "\n");
        }
        if (ready[1].revents) {
            if ((vacant->length = read(tun, vacant->bytes, MTU)) < 0) err(1, "cannot read a packet");
            vacant->due = now() + delay;
            received++;
        }
    }
}
