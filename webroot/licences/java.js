// node java.js FOLDER FILE: writes the licences of the Java libraries that Maven has gathered in a folder to a JSON file.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Licences, spdxId } from './collection.js'

const NOTICES = 'ThirdPartyNotices.txt'
const read = (entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8')

const [folder, file] = process.argv.slice(2)
const licences = new Licences()
const unpacked = join(folder, 'texts')
const folders = existsSync(unpacked) ? readdirSync(unpacked) : []

for (const line of readFileSync(join(folder, 'libraries.txt'), 'utf8').split('\n').filter(Boolean)) {
  const [, artifact, version, , names] = line.split('\t')
  const files = folders
    .filter((name) => name.startsWith(`${artifact}-${version}`))
    .flatMap((name) => readdirSync(join(unpacked, name), { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile())
  const own = files.filter((entry) => entry.name !== NOTICES).map(read)
  const notices = files.filter((entry) => entry.name === NOTICES).map(read)
  licences.add(artifact, version, [...new Set(names.split('|').map(spdxId))], own, notices)
}
// The weights of the bundled model, by the Sentence Transformers project, as quantised by Xenova.
licences.add('all-MiniLM-L6-v2', '', ['Apache-2.0'], [])
// The Rust library that is compiled into DJL's tokenizers.
licences.add('Hugging Face Tokenizers', '', ['Apache-2.0'], [])
mkdirSync(dirname(file), { recursive: true })
writeFileSync(file, licences.json())
