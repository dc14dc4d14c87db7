/** Writes the files of a case into a new temporary folder, and prints its commands: npm run unpack -- NAME */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { listCases, readCase } from '../test/support/cli/case-file.ts'
import { unpackCase } from '../test/support/cli/case-folder.ts'
import { CLI } from '../test/support/cli/shell.ts'

/** Finds the cases whose path ends with a name. The name can also be the path of the case's file. */
function findCases(name: string): string[] {
  const ending = name.replaceAll('\\', '/').replace(/^.*cases\/commands\/|\.case$/g, '')
  return listCases().filter(id => `/${id}`.endsWith(`/${ending}`) || `/${id}`.endsWith(`/${ending}.slow`))
}

function exitWith(message: string): never {
  console.error(message)
  process.exit(2)
}

const name = process.argv[2] ?? exitWith('Name a case, for example: npm run unpack -- node-port')
const [id, ...otherIds] = findCases(name)
if (id === undefined) exitWith(`No case in test/cases/commands is named "${name}".`)
if (otherIds.length > 0) exitWith(`Several cases are named "${name}":\n${[id, ...otherIds].join('\n')}`)

const testCase = readCase(id)
const repository = unpackCase(testCase, mkdtempSync(join(tmpdir(), 'whichrule-case-')))
console.log(`After "npm run build", run:\n\nalias whichrule='node "${CLI}"'\ncd "${repository}"`)
for (const { command, stdin } of testCase.steps) console.log(command + (stdin && ` <<'END'\n${stdin}END`))
