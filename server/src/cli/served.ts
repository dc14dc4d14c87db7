import { serveText } from '../features/query/as-served.ts'
import { readArguments } from './arguments.ts'
import type { Command, ExitStatus } from './command.ts'
import { pathsOrDefault } from './deployment.ts'
import { PATHS_HELP } from './files.ts'
import { optionsOf, readFilesToCheck } from './files-to-check.ts'
import { servedYaml } from './formats/served.ts'
import { CLUSTER_OPTIONS, GATES_HELP, gatesOption, oneVersion, VERSION_HELP } from './options.ts'
import type { Terminal } from './terminal.ts'

const HELP = `whichrule served: print objects as the API server stores them.

Usage: whichrule served [OPTIONS] [PATH…]

${PATHS_HELP}

Prints the NetworkPolicies, roles, bindings, ServiceAccounts and CSIDrivers in the files as YAML, with
defaults and without unknown fields. A comment explains each difference. Fields that only the API server
sets, such as uid, are left out.

Options:
${VERSION_HELP}
${GATES_HELP}
  --help                     Show this help.

Exit status: 0 success, 1 an object is rejected or depends on a template, or there are no such objects,
2 the command failed, or a file could not be read.

Examples:
  whichrule served network-policy.yaml
  kubectl create role reader --verb get --resource pods --dry-run=client -o yaml | whichrule served -
`

export const servedCommand: Command = {
  name: 'served',
  summary: 'print objects as the API server stores them',
  help: HELP,
  run,
}

async function run(args: string[], terminal: Terminal): Promise<ExitStatus> {
  const { values, positionals } = readArguments(args, CLUSTER_OPTIONS)
  const options = {
    kubernetesVersion: oneVersion(values['kubernetes-version'], 'served'),
    featureGates: gatesOption(values['feature-gates']),
  }
  const { groups } = await readFilesToCheck(pathsOrDefault(positionals), terminal, {}, options)
  let printed = 0
  let rejected = 0
  for (const group of groups) {
    for (const file of group.files) {
      const { served, rejections } = serveText(file, optionsOf(group, options))
      for (const object of served) await terminal.out((printed++ > 0 ? '---\n' : '') + servedYaml(object))
      for (const {
        range: { start },
        message,
      } of rejections) {
        terminal.err(`${file.uri}:${start.line + 1}:${start.character + 1}: ${message}`)
      }
      rejected += rejections.length
    }
  }
  if (printed + rejected === 0)
    terminal.err('whichrule: no NetworkPolicies, roles, bindings, ServiceAccounts or CSIDrivers in these files.')
  return printed > 0 && rejected === 0 ? 0 : 1
}
