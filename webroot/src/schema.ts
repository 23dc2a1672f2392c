// `npm run types` generates this module from openapi.yaml. It holds only types, so the bundle is built without it.
import type { components, paths } from '../target/openapi'

/** The named schemas of openapi.yaml, such as `Schemas['Account']`. */
export type Schemas = components['schemas']

type JsonOf<Response> = Response extends { content: { 'application/json': infer Body } } ? Body : never

/** The JSON body of a route's successful response, such as `ResponseOf<'/api/shards/moves', 'post'>`. */
export type ResponseOf<Path extends keyof paths, Method extends keyof paths[Path] = 'get'> =
  paths[Path][Method] extends { responses: infer ByStatus } ? JsonOf<ByStatus[keyof ByStatus & (200 | 201 | 202)]> : never
