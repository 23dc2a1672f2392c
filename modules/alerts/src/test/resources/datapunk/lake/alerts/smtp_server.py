"""An aiosmtpd server on loopback. It prints each message as JSON, decoded by Python's email package."""

import email
import email.policy
import json
import ssl
import sys

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult


class Printer:
    async def handle_DATA(self, server, session, envelope):
        message = email.message_from_bytes(envelope.content, policy=email.policy.default)
        fields = {name.lower(): str(value) for name, value in message.items()}
        fields.update(
            body=message.get_content(),
            recipients=envelope.rcpt_tos,
            authenticated=bool(session.authenticated),
            ascii=envelope.content.isascii(),
        )
        print(json.dumps(fields), flush=True)
        return "250 OK"


def authenticate(server, session, envelope, mechanism, data):
    return AuthResult(success=(data.login, data.password) == (b"ann", "pä ss".encode()), handled=False)


def main(certificate, key, starttls_port, tls_port, plain_port):
    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    tls.load_cert_chain(certificate, key)
    for port, options in (
        (starttls_port, {"tls_context": tls, "require_starttls": True, "auth_required": True}),
        (tls_port, {"ssl_context": tls, "auth_require_tls": False}),
        (plain_port, {}),
    ):
        Controller(
            Printer(), hostname="127.0.0.1", port=int(port), server_hostname="mail.test", authenticator=authenticate, **options
        ).start()
    print("{}", flush=True)
    sys.stdin.read()


main(*sys.argv[1:])
