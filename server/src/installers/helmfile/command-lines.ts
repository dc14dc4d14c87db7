/** Finds the helmfile commands of scripts and jobs by their text. */

import { isScriptFileName, toTypedPath } from '../../base/file-names.ts'
import { memoizeByObject, once } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { CREATES_CLUSTER } from '../commands/yaml-code.ts'
import type { InstallerFiles } from '../plan.ts'
import {
  blankCommentLines,
  describeWithDefinitions,
  HELP_TEXT,
  listExportedVariables,
  splitJobs,
  splitLogicalLines,
} from '../unevaluated-text.ts'
import { type PassedFlags, readHelmfileFlags } from './passed-flags.ts'

const EXPRESSION = /`[^`]*`|\$?\{\{[^{}]*\}\}|\$\{[^{}]*\}|\$\([^()]*\)|\$[\w@*]+/g
const COMMAND = /(?:\$[({]?)?\bhelmfile(?:[)}"',]*\s|-args:)(?:"[^"]*"|'[^']*'|\{\{[^{}]*\}\}|[^;&|])*/gi
const MESSAGE = /\b(?:echo|printf?|(?:log|info|warn|err|die)\w*)[ (][^;&|]*$|\s#|^\W*(?:name|desc\w*|summary|body):/i
const END_OF_JSON_FIELD = /",\s*(?="[^"\n]*":)/g
const VERB =
  /\s["']?(apply|sync|template|lint|diff|list|status|destroy|build|deps|repos|test|write-values)(?![\w/.=-])/g

/** The literal variables before a command. */
const PREFIX = /(?<![\w-])(\w+)=["']?([\w./-]+)["']?(?=(?:[\s\\]+\w+=\S*)*[\s\\]+$)/g

function findCommands(job: string, jobs: readonly string[]) {
  const installing = /\bkubectl\b.{0,200} apply\b/.test(job) ? ['apply', 'sync', 'template'] : ['apply', 'sync']
  const exported = once(() => listExportedVariables(job, jobs, step => /helmfile/i.test(step)))
  return splitLogicalLines(job)
    .flatMap(line => [...line.matchAll(COMMAND)])
    .filter(({ input, index }) => !MESSAGE.test(input.slice(Math.max(index - 200, 0), index)))
    .flatMap(({ 0: command, input, index }) => {
      const verbs = Array.from(command.matchAll(VERB), ([, verb = '']) => verb)
      // A variable can have the subcommand.
      if (!(verbs.length > 0 ? verbs.some(verb => installing.includes(verb)) : command.includes('$'))) return []
      const before = input.slice(Math.max(index - 200, 0), index)
      const inline = Array.from(before.matchAll(PREFIX), ([, name = '', value = '']) => [name, value] as const)
      const variables = exported().map(ofJob => new Map([...ofJob, ...inline]))
      return { line: command, job: /^ *([\w-]+):/.exec(job)?.[1] ?? '', variables }
    })
}

/** The commands that install releases, in each job or rule of make that does not create its own cluster. */
export const readHelmfileCalls = memoizeByObject((file: ChartFile): (PassedFlags & { job: string })[] => {
  const isCode = isScriptFileName(toTypedPath(file)) || /\.ya?ml$|package\.json$/.test(file.path)
  if (!isCode || file.unreadReason || !/helmfile/i.test(file.text()) || /^releases:/m.test(file.text())) return []
  const jobs = splitJobs(
    blankCommentLines(file.text()).replace(HELP_TEXT, '').replace(END_OF_JSON_FIELD, '\n'),
    file.path,
  )
  const commands = jobs.filter(job => !CREATES_CLUSTER.test(job)).flatMap(job => findCommands(job, jobs))
  const text = describeWithDefinitions(
    commands.map(({ line }) => line),
    file.text(),
  )
  // A variable of a command can have further flags.
  const definitions = splitLogicalLines(text).filter(line => /^(?:export |local )?\w+ *[+?]?[:=]/.test(line))
  return [...commands, ...definitions.map(line => ({ line, job: '', variables: undefined }))].flatMap(
    ({ line, ...call }) => {
      const flags = readHelmfileFlags(line.replace(EXPRESSION, PLACEHOLDER))
      return flags.length > 0 || call.variables ? { ...call, file, flags, text } : []
    },
  )
})

export const listHelmfileCalls = ({ files, isForTest }: InstallerFiles): PassedFlags[] =>
  files.flatMap(readHelmfileCalls).filter(({ file, job }) => !isForTest?.(`${file.path}@${job}`))
