/** Reads the "scripts" of a package.json. npm runs each in a shell, in the file's folder. */

import type { ChartFile } from '../../helm/model/types.ts'
import type { Node } from '../../yaml/tree.ts'
import { childAt, listJobEntries, parseJobFile, scalarTextOf } from './job-yaml.ts'
import type { Job, Run } from './programs.ts'
import { Scope } from './scope.ts'
import { parseEmbeddedScript } from './script.ts'
import { Shell } from './shell.ts'
import { START } from './symbols.ts'

/** npm passes these fields as variables, such as $npm_package_version (@npmcli/run-script, package-envs.js). */
function createPackageScope(root: Node | undefined, run: Run): Scope {
  const scope = new Scope(run.symbols)
  scope.set('PWD', START)
  const fields = [
    ...['name', 'version'].map(key => [key, childAt(root, key)] as const),
    ...listJobEntries(childAt(root, 'config')).map(([key, node]) => [`config_${key}`, node] as const),
  ]
  for (const [key, node] of fields) scope.set(`npm_package_${key}`, scalarTextOf(node))
  return scope
}

/** In the name of a target, a colon starts the release. */
const toTargetName = (script: string): string => script.replaceAll(':', '-')

export function listNpmJobs(file: ChartFile): Job[] {
  const { root, offset } = parseJobFile(file)
  const scripts = listJobEntries(childAt(root, 'scripts'))
  // A diff pairs plans by name, so a number must not depend on the order of the scripts.
  const namesakes = Map.groupBy(scripts.map(([name]) => name).sort(), toTargetName)
  return scripts.flatMap(([name, node]) => {
    if (node?.type !== 'scalar') return []
    const span = { start: offset + node.start, end: offset + node.end }
    const evaluate = (run: Run) =>
      void new Shell(run, createPackageScope(root, run)).runScript(parseEmbeddedScript(node.text, file, span))
    const at = namesakes.get(toTargetName(name))?.indexOf(name) ?? 0
    return { name: `${file.path}@${toTargetName(name)}${at > 0 ? `#${at + 1}` : ''}`, evaluate }
  })
}
