"""An aiosmtpd server on loopback. It prints each message as JSON, decoded by Python's email package."""

import collections
import email
import email.policy
import hmac
import json
import ssl
import sys

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult


class Printer:
    """Refuses the mailboxes closed* permanently, full* temporarily, and grey* the first two times."""

    def __init__(self):
        self.tries = collections.Counter()

    async def handle_RCPT(self, server, session, envelope, address, options):
        self.tries[address] += 1
        if address.startswith("closed"):
            return "550-No such\r\n550 mailbox"
        if address.startswith("full") or (address.startswith("grey") and self.tries[address] <= 2):
            return "452 Try again later"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        message = email.message_from_bytes(envelope.content, policy=email.policy.default)
        fields = {name.lower(): str(value) for name, value in message.items()}
        fields.update(
            body=message.get_content(),
            recipients=envelope.rcpt_tos,
            authenticated=bool(session.authenticated),
            logins=getattr(session, "logins", []),
            ascii=envelope.content.isascii(),
        )
        print(json.dumps(fields), flush=True)
        return "250 OK"


class MoreLogins(Printer):
    """Also offers XOAUTH2 and NTLM, which always fail, and CRAM-MD5 (RFC 2195)."""

    async def auth_XOAUTH2(self, server, arguments):
        record(server.session, arguments[0])
        return AuthResult(success=False, handled=False)

    auth_NTLM = auth_XOAUTH2

    async def auth_CRAM__MD5(self, server, arguments):
        record(server.session, arguments[0])
        challenge = b"<1@mail.test>"
        digest = hmac.new("pä ss".encode(), challenge, "md5").hexdigest()
        return AuthResult(success=await server.challenge_auth(challenge) == f"ann {digest}".encode(), handled=False)


def record(session, mechanism):
    session.logins = [*getattr(session, "logins", []), mechanism]


def authenticate(server, session, envelope, mechanism, data):
    record(session, mechanism)
    return AuthResult(success=(data.login, data.password) == (b"ann", "pä ss".encode()), handled=False)


def main(certificate, key, starttls_port, tls_port, plain_port, cram_port):
    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    tls.load_cert_chain(certificate, key)
    for port, options in (
        (starttls_port, {"tls_context": tls, "require_starttls": True, "auth_required": True}),
        (tls_port, {"ssl_context": tls, "auth_require_tls": False}),
        (plain_port, {}),
        (cram_port, {"tls_context": tls, "auth_exclude_mechanism": ["PLAIN", "LOGIN", "NTLM"]}),
    ):
        Controller(
            MoreLogins(), hostname="127.0.0.1", port=int(port), server_hostname="mail.test", authenticator=authenticate, **options
        ).start()
    print("{}", flush=True)
    sys.stdin.read()


main(*sys.argv[1:])
