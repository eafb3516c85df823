"""A mail server on loopback: mail_server.py tls|starttls|plain. Prints its port, and each email as a line of JSON.

It reads cert.pem and key.pem, and stops at the end of its input.
"""

import asyncio
import email
import email.policy
import json
import ssl
import sys
from typing import Any

from aiosmtpd.smtp import SMTP, AuthResult


class Handler:
    """Has the methods that aiosmtpd calls."""

    # pylint: disable=invalid-name

    async def handle_RCPT(self, _server: Any, _session: Any, envelope: Any, address: str, _options: Any) -> str:
        """Knows everybody but nobody."""
        if address.startswith("nobody@"):
            return f"550 {address} is unknown"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server: Any, session: Any, envelope: Any) -> str:
        """Reads the email as a mail program does."""
        if b"spam" in envelope.content:
            return "554 this is spam"
        message: Any = email.message_from_bytes(envelope.content, policy=email.policy.default)
        found = {
            "tls": server.transport.get_extra_info("ssl_object") is not None,
            "login": bool(session.authenticated),
            "to": envelope.rcpt_tos,
            "headers": {name: str(value) for name, value in message.items()},
            "text": message.get_content().replace("\r\n", "\n"),
        }
        print(json.dumps(found), flush=True)
        return "250 OK"


def authenticate(_server: Any, _session: Any, _envelope: Any, _mechanism: str, login: Any) -> AuthResult:
    """Quotes a wrong password, as a careless server may."""
    if (login.login, login.password) == (b"ann", "t0ken/é".encode()):
        return AuthResult(success=True)
    return AuthResult(success=False, handled=False, message=f"535 {login.password!r} is wrong")


async def serve(mode: str) -> None:
    """Serves until the input ends."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain("cert.pem", "key.pem")
    loop = asyncio.get_running_loop()
    server = await loop.create_server(
        lambda: SMTP(
            Handler(),
            hostname="mail.test",
            tls_context=tls if mode == "starttls" else None,
            authenticator=authenticate,
            auth_require_tls=False,
        ),
        "127.0.0.1",
        0,
        ssl=tls if mode == "tls" else None,
    )
    print(server.sockets[0].getsockname()[1], flush=True)
    await loop.run_in_executor(None, sys.stdin.read)


asyncio.run(serve(sys.argv[1]))
