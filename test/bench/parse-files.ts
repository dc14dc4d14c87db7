/** The baseline for repository benchmarks: only parses the YAML and JSON files, and prints the CPU milliseconds. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseStream } from '../../server/src/yaml/parse/stream.ts'

const [folder = '.'] = process.argv.slice(2)
const before = process.cpuUsage()
for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
  if (!/\.(?:yaml|json)$/.test(name)) continue
  parseStream(readFileSync(join(folder, name), 'utf8'))
}
const { user, system } = process.cpuUsage(before)
console.log((user + system) / 1000)
