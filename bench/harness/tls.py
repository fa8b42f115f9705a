"""A certificate for one run, and what servers and clients need to use it. Needs `openssl`."""

import ssl
import subprocess
import tempfile

from .server import free_port


class Certificate:
    """Self-signed for localhost, with RSA 2048. As a context manager it deletes its files."""

    def __init__(self):
        self.folder = tempfile.TemporaryDirectory()
        words = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout key -out cert".split()
        words += ["-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1"]
        subprocess.run(words, cwd=self.folder.name, check=True, capture_output=True)
        self.file, self.key = f"{self.folder.name}/cert", f"{self.folder.name}/key"
        self.client = ssl.create_default_context(cafile=self.file)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.folder.cleanup()

    def settings(self):
        """Those of a server with a new port for TLS."""
        files = {"tls-cert-file": self.file, "tls-key-file": self.key}
        return {"tls-port": free_port(), "tls-auth-clients": "no"} | files
