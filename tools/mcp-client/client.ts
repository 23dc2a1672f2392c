// Reads one command per line, runs it with the official client, and prints one line with its result or error.
import { createInterface } from 'node:readline'
import { Client } from '@modelcontextprotocol/sdk/client/index.js'
import { StreamableHTTPClientTransport } from '@modelcontextprotocol/sdk/client/streamableHttp.js'

/** Calls `tool`, or without one lists the tools. */
interface Command {
  url: string
  key: string
  tool?: string
  arguments?: Record<string, unknown>
}

const clients = new Map<string, Client>()

async function connect({ url, key }: Command): Promise<Client> {
  const known = clients.get(url + key)
  if (known) return known
  const client = new Client({ name: 'lake-tests', version: '1.0.0' })
  const requestInit = { headers: { Authorization: `Bearer ${key}` } }
  await client.connect(new StreamableHTTPClientTransport(new URL(url), { requestInit }))
  clients.set(url + key, client)
  return client
}

async function run(command: Command): Promise<object> {
  const client = await connect(command)
  return command.tool === undefined
    ? { server: client.getServerVersion(), ...(await client.listTools()) }
    : client.callTool({ name: command.tool, arguments: command.arguments })
}

for await (const line of createInterface({ input: process.stdin })) {
  const result = await run(JSON.parse(line) as Command).catch((error: unknown) => ({ failure: String(error) }))
  console.log(JSON.stringify(result))
}
await Promise.all([...clients.values()].map((client) => client.close()))
