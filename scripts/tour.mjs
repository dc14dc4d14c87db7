/** The commands that `npm start` shows. The output is that of the built command line, with long lines wrapped. */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { root } from './setup.mjs'

/** Has one mistake for each kind of policy. */
export const EXAMPLE = 'examples/first-look'

const REQUEST = 'update configmaps -n bakery --as maria'

/** The longest start of a line that ends with a word, if the line has more than 120 columns. */
const OVERLONG = /^(?=.{121})(.{1,120}) /gm

export function showTour() {
  show('check')
  show('explain', REQUEST, 'role.yaml')
  show('allow', REQUEST, 'role.yaml')
  console.log('Try next: "npx whichrule check YOUR_FOLDER" or "npx whichrule reach examples/bookstore".')
}

/** Prints a command and its output. `check` finds mistakes in the example, so the status 1 is not a failure. */
function show(...args) {
  console.log(`$ whichrule ${args.map(arg => (arg.includes(' ') ? `"${arg}"` : arg)).join(' ')}   # in ${EXAMPLE}`)
  const { status, stdout } = spawnSync(process.execPath, [join(root, 'server/bin/whichrule.mjs'), ...args], {
    cwd: join(root, EXAMPLE),
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  console.log(stdout.replace(OVERLONG, '$1\n    '))
  if (status === null || status > 1) process.exit(status ?? 1)
}
