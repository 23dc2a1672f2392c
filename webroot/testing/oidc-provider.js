// An OpenID Connect provider on loopback for the browser tests: node oidc-provider.js PORT CLIENT_SECRET REDIRECT_URI...
// Each line on standard input is a command, and is confirmed with "ok". The process ends with its input.
import { generateKeyPairSync, randomUUID, sign } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import Provider from 'oidc-provider'
import { createMemoryAdapter } from 'oidc-provider/lib/adapters/memory_adapter.js'

const [port, clientSecret, ...redirectUris] = process.argv.slice(2)
/** Like Authentik's, the issuer has a path that ends in a slash. */
const MOUNT = '/application/o/lake'
const ISSUER = `http://127.0.0.1:${port}${MOUNT}/`
const LOGIN_FORM = '<!doctype html><title>Provider</title><link rel="icon" href="data:,"><form method="post"><input name="user" aria-label="Provider user"><button>Continue</button><button name="cancel">Cancel</button></form>'

/** The claims that each fault replaces in an ID token. */
const FAULTS = {
  issuer: { iss: 'http://127.0.0.1/other' },
  audience: { aud: 'other' },
  nonce: { nonce: 'other' },
  expiry: { iat: 1_000_000_000, exp: 1_000_000_600 },
}

const createKey = () => ({ kid: randomUUID(), privateKey: generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey })

/** One store for all providers, so that sessions outlast a change of keys. */
const adapter = createMemoryAdapter(0)

let key = createKey()
let retiredKey = key
let fault = 'none'
let provider = createProvider()

function createProvider() {
  const created = new Provider(ISSUER, {
    adapter,
    clients: [{ client_id: 'lake', client_secret: clientSecret, redirect_uris: redirectUris }],
    jwks: { keys: [{ ...key.privateKey.export({ format: 'jwk' }), kid: key.kid }] },
    cookies: { keys: ['only for tests'] },
    pkce: { required: () => true },
    claims: { email: ['email'], profile: ['preferred_username'] },
    // As with Authelia, names are only in the user info.
    conformIdTokenClaims: true,
    // All users have the same email address, which must not matter.
    findAccount: (_, user) => ({ accountId: user, claims: () => ({ sub: `id-${user}`, preferred_username: user, email: 'home@example.org' }) }),
    // The built-in pages load a font from the internet.
    features: { devInteractions: { enabled: false } },
    renderError: (ctx, out) => (ctx.body = JSON.stringify(out)),
    interactions: { url: (_, interaction) => `${MOUNT}/login/${interaction.uid}` },
    loadExistingGrant: grantEverything,
  })
  created.use(async (ctx, next) => {
    await next()
    if (ctx.body?.id_token && fault !== 'none') ctx.body.id_token = damage(ctx.body.id_token)
  })
  return created
}

async function grantEverything(ctx) {
  const existing = await provider.Grant.find(ctx.oidc.session.grantIdFor('lake'))
  if (existing) return existing
  const grant = new provider.Grant({ clientId: 'lake', accountId: ctx.oidc.session.accountId })
  grant.addOIDCScope('openid profile email')
  await grant.save()
  return grant
}

function damage(token) {
  const [header, claims] = token.split('.', 2).map((part) => JSON.parse(Buffer.from(part, 'base64url').toString()))
  const signer = fault === 'retired-key' ? retiredKey : key
  const content = [{ ...header, kid: signer.kid }, { ...claims, ...FAULTS[fault] }].map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.')
  const signature = sign('sha256', Buffer.from(fault === 'signature' ? 'other content' : content), signer.privateKey)
  return `${content}.${signature.toString('base64url')}`
}

async function logIn(request, response) {
  if (request.method === 'GET') return response.setHeader('content-type', 'text/html').end(LOGIN_FORM)
  const form = new URLSearchParams(await text(request))
  await provider.interactionFinished(request, response, form.has('cancel') ? { error: 'access_denied' } : { login: { accountId: form.get('user') } })
}

const server = createServer((request, response) => {
  request.originalUrl = request.url
  request.url = request.url.slice(MOUNT.length)
  if (request.url.startsWith('/login/')) logIn(request, response).catch((error) => response.writeHead(500).end(String(error)))
  else provider.callback()(request, response)
})

const COMMANDS = {
  start: () => once(server.listen(Number(port), '127.0.0.1'), 'listening'),
  stop() {
    server.close().closeAllConnections()
    return once(server, 'close')
  },
  rotate() {
    ;[retiredKey, key] = [key, createKey()]
    provider = createProvider()
  },
  fault: (name) => (fault = name),
}

for await (const line of createInterface({ input: process.stdin })) {
  const [command, argument] = line.split(' ')
  await COMMANDS[command](argument)
  console.log('ok')
}
process.exit()
