"""What the Python programs share: a thread for each connection."""

import socket
import threading


def serve(get, delete):
    def work(caller):
        def ask(line):
            caller.sendall(f"{line}\n".encode())
            return lines.readline().strip()

        with caller, caller.makefile() as lines:
            request = lines.readline().strip()
            while request:
                verb, product, *ttl = request.split()
                if verb == "get":
                    request = ask(f"value {get(product, int(ttl[0]), lambda: ask('load'))}")
                else:
                    delete(product)
                    request = ask("deleted")

    listener = socket.create_server(("127.0.0.1", 0), backlog=256)
    print(listener.getsockname()[1], flush=True)
    while True:
        threading.Thread(target=work, args=[listener.accept()[0]], daemon=True).start()
