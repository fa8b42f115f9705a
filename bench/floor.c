// The floor of bench/compare: a server that stores nothing, so that nearly all its time is the kernel's.
//
//     floor PORT [PAUSE]
//
// It listens on 127.0.0.1 and speaks RESP. GET gets a value of 100 bytes, SET gets +OK, PING gets +PONG, and any other
// command an error. With a PAUSE it sleeps so many microseconds after a turn that served few connections. Requests
// gather meanwhile, so it is woken less often, and clients wait longer.

#define _GNU_SOURCE
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#define TEN_BYTES "xxxxxxxxxx"
#define FIFTY_BYTES TEN_BYTES TEN_BYTES TEN_BYTES TEN_BYTES TEN_BYTES
#define VALUE "$100\r\n" FIFTY_BYTES FIFTY_BYTES "\r\n"
#define APPEND(out, text) ((char *)mempcpy(out, text, sizeof text - 1))

enum {
    READ_BYTES = 16 * 1024,
    NUMBER_MAX = 512 * 1024 * 1024, // of a request's words, and of a word's bytes
    EVENTS_MAX = 256,
    FEW_CONNECTIONS = 16,
    NAME_BYTES = sizeof "ping\r\n" - 1,
};

// A request is `*WORDS\r\n`, and `$BYTES\r\nWORD\r\n` for each word. It may be cut anywhere, so the state says what
// the next byte belongs to. Only the first bytes of the command's name are kept.
enum state { MARKER, NUMBER, WORD };

struct client {
    int socket;
    enum state state;
    long number;
    long words_left;
    long bytes_left; // of the word, with its line end
    bool in_name;
    int name_length;
    char name[NAME_BYTES]; // in lower case
    char *unsent;          // replies that the socket did not take; the client is not read meanwhile
    size_t unsent_length;
};

static int poller;

static void require(bool holds, const char *what) {
    if (!holds) {
        perror(what);
        exit(1);
    }
}

static void watch(int operation, int socket, unsigned events, struct client *client) {
    struct epoll_event event = {.events = events, .data.ptr = client};
    require(epoll_ctl(poller, operation, socket, &event) == 0, "epoll_ctl");
}

// ---- requests

static bool is_named(const struct client *client, const char *line) {
    return memcmp(client->name, line, strlen(line)) == 0;
}

static char *reply(const struct client *client, char *out) {
    if (is_named(client, "get\r\n")) return APPEND(out, VALUE);
    if (is_named(client, "set\r\n")) return APPEND(out, "+OK\r\n");
    if (is_named(client, "ping\r\n")) return APPEND(out, "+PONG\r\n");
    return APPEND(out, "-ERR unknown command (expected: GET, SET or PING)\r\n");
}

// Takes one byte of a number's line. Returns false if it does not belong there.
static bool read_number(struct client *client, char byte) {
    if (byte >= '0' && byte <= '9') {
        client->number = 10 * client->number + (byte - '0');
        return client->number <= NUMBER_MAX;
    }
    if (byte != '\n') return byte == '\r';
    if (client->words_left > 0) {
        client->bytes_left = client->number + 2;
        client->state = WORD;
    } else {
        client->words_left = client->number;
        client->in_name = true;
        client->name_length = 0;
        memset(client->name, 0, NAME_BYTES);
        client->state = MARKER;
    }
    return true;
}

// Skips what has come of a word, and returns where that ends.
static const char *read_word(struct client *client, const char *in, const char *end) {
    long length = end - in < client->bytes_left ? end - in : client->bytes_left;
    for (long i = 0; client->in_name && i < length && client->name_length < NAME_BYTES; i++) {
        client->name[client->name_length++] = in[i] >= 'A' && in[i] <= 'Z' ? in[i] - 'A' + 'a' : in[i];
    }
    client->bytes_left -= length;
    if (client->bytes_left == 0) {
        client->words_left--;
        client->in_name = false;
        client->state = MARKER;
    }
    return in + length;
}

// Writes a reply for each request that ends in these bytes. Returns the replies' end, or NULL if the bytes are no RESP.
static char *answer(struct client *client, const char *in, const char *end, char *out) {
    while (in < end) {
        switch (client->state) {
        case MARKER:
            if (*in++ != (client->words_left > 0 ? '$' : '*')) return NULL;
            client->number = 0;
            client->state = NUMBER;
            break;
        case NUMBER:
            if (!read_number(client, *in++)) return NULL;
            break;
        case WORD:
            in = read_word(client, in, end);
            if (client->words_left == 0) out = reply(client, out);
            break;
        }
    }
    return out;
}

// ---- sockets

// Sends what the socket takes, and keeps the rest until it has room again. Returns false if the client is gone.
static bool send_replies(struct client *client, const char *replies, size_t length) {
    ssize_t sent = send(client->socket, replies, length, MSG_NOSIGNAL);
    if (sent < 0 && errno != EAGAIN) return false;
    size_t left = sent < 0 ? length : length - sent;
    if (left == 0 && !client->unsent) return true;

    char *rest = NULL;
    if (left > 0) {
        require((rest = malloc(left)) != NULL, "malloc");
        memcpy(rest, replies + length - left, left);
    }
    free(client->unsent);
    client->unsent = rest;
    client->unsent_length = left;
    watch(EPOLL_CTL_MOD, client->socket, rest ? EPOLLOUT : EPOLLIN, client);
    return true;
}

// Returns false if the connection is to be closed.
static bool serve(struct client *client) {
    static char requests[READ_BYTES];
    static char replies[READ_BYTES * sizeof VALUE]; // a byte ends one request at most
    if (client->unsent) return send_replies(client, client->unsent, client->unsent_length);

    ssize_t length = recv(client->socket, requests, sizeof requests, 0);
    if (length <= 0) return length < 0 && errno == EAGAIN;
    char *end = answer(client, requests, requests + length, replies);
    return end == replies || (end && send_replies(client, replies, end - replies));
}

static void admit(int listener) {
    int socket = accept4(listener, NULL, NULL, SOCK_NONBLOCK);
    if (socket < 0) {
        require(errno == EAGAIN || errno == ECONNABORTED, "accept");
        return;
    }
    struct client *client = calloc(1, sizeof *client);
    require(client != NULL, "calloc");
    client->socket = socket;
    watch(EPOLL_CTL_ADD, socket, EPOLLIN, client);
}

static void dismiss(struct client *client) {
    close(client->socket);
    free(client->unsent);
    free(client);
}

static int listen_on(int port) {
    struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int listener = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    int on = 1;
    require(listener >= 0, "socket");
    require(setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0, "SO_REUSEADDR");
    // Accepted sockets inherit the option.
    require(setsockopt(listener, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) == 0, "TCP_NODELAY");
    require(bind(listener, (struct sockaddr *)&address, sizeof address) == 0, "bind");
    require(listen(listener, SOMAXCONN) == 0, "listen");
    return listener;
}

// Returns the number in a text, or -1 if there is none from 0 to `most`.
static int number_in(const char *text, int most) {
    char *end;
    long number = strtol(text, &end, 10);
    return end == text || *end || number < 0 || number > most ? -1 : (int)number;
}

int main(int count, char **arguments) {
    int port = count > 1 ? number_in(arguments[1], 65535) : -1;
    int pause_micros = count > 2 ? number_in(arguments[2], 10000) : 0;
    if (count > 3 || port < 1 || pause_micros < 0) {
        fputs("usage: floor PORT [PAUSE] (expected: a port, and 0 to 10000 microseconds)\n", stderr);
        return 2;
    }
    // By default the kernel may add 50 microseconds to a sleep.
    require(prctl(PR_SET_TIMERSLACK, 1000UL) == 0, "prctl");
    require((poller = epoll_create1(0)) >= 0, "epoll_create1");
    int listener = listen_on(port);
    watch(EPOLL_CTL_ADD, listener, EPOLLIN, NULL);

    for (;;) {
        struct epoll_event events[EVENTS_MAX];
        int ready = epoll_wait(poller, events, EVENTS_MAX, -1);
        require(ready >= 0 || errno == EINTR, "epoll_wait");
        for (int i = 0; i < ready; i++) {
            struct client *client = events[i].data.ptr;
            if (!client) {
                admit(listener);
            } else if (!serve(client)) {
                dismiss(client);
            }
        }
        if (pause_micros > 0 && ready < FEW_CONNECTIONS) usleep(pause_micros);
    }
}
