/** Cuts the shell code out of a file in another language. Nothing of that language is evaluated. */

import { isProgramFileName } from '../../base/file-names.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { blankCommentLines } from '../unevaluated-text.ts'
import { type CodePiece, listCommandLines } from './program-strings.ts'
import { HELM_COMMAND } from './programs.ts'
import { CREATES_CLUSTER, listCodeOfYaml } from './yaml-code.ts'

/** The block comments and here-strings of PowerShell, and the comments of cmd. */
const NO_CODE = /<#[\s\S]*?#>|@(["'])\r?\n[\s\S]*?\n\1@|^[ \t@]*(?:rem |::|#).*/gim

/** What turns a line of PowerShell, cmd, fish or just into shell code, in order. */
const LINE_REWRITES: readonly [pattern: RegExp, replacement: string][] = [
  [/[\\`^]\r?\n/g, ' '],
  [/^& *\$\w+(?= +upgrade\b)/, 'helm'],
  [/\b(?:Invoke-Expression|iex)\b/gi, 'eval'],
  // Later code can append flags to a command in a variable.
  [/(?<=^\$\w+ *=[^"']*["']helm .*)(?=["']\s*$)/, ` --${PLACEHOLDER}`],
  // Expressions, splatted arguments and properties.
  [/(?<=\s)(?:@?\([^()]*\)|@\w+|\$\w+\.\w+(?=\s|$))/g, PLACEHOLDER],
  // The braces of a block.
  [/(?<![^\s)])[{}](?![^\s;])/g, ';'],
  [/(?<=^|;)\s*(?:[@&-]|(?:if|else|for)\b)/gi, ' '],
  [/\$(true|false)\b/gi, '$1'],
]

/** In a value of --set, a backslash is Helm's escape character. */
const withSlashes = (code: string): string =>
  code.replace(/\S+/g, word => (/^(?!--values|-f).*=/.test(word) ? word : word.replaceAll('\\', '/')))

function listCodeOfLines(text: string): CodePiece[] {
  const code = text.replace(NO_CODE, part => part.replace(/./g, ' '))
  return Array.from(code.matchAll(/\S(?:.*[\\`^]\r?\n)*.*/g))
    .filter(([line]) => /helm|^&|terraform|tofu/i.test(line))
    .map(({ 0: line, index }) => ({
      span: { start: index, end: index + line.length },
      code: withSlashes(LINE_REWRITES.reduce((sum, [pattern, replacement]) => sum.replace(pattern, replacement), line)),
    }))
    .filter(({ code }) => HELM_COMMAND.test(code) || /\b(?:terraform|tofu) /.test(code))
}

/** A stage of a Jenkinsfile, or a recipe of a justfile, that creates a cluster or needs such a recipe is a test. Another one can deploy. */
function withoutTests(text: string, path: string): string {
  const isJustfile = /just(?:file)?$/i.test(path)
  const parts = text.split(isJustfile ? /(?=^[\w@])/m : /(?=\bstage ?\()/)
  const creators = new Set(parts.filter(part => CREATES_CLUSTER.test(blankCommentLines(part))))
  const names = new Set([...creators].map(part => /[\w-]+/.exec(part)?.[0]))
  const needsCreator = (part: string) =>
    isJustfile &&
    /^[^\n:]*:(.*)/
      .exec(part)?.[1]
      ?.split(/\s+/)
      .some(name => names.has(name))
  return parts.map(part => (creators.has(part) || needsCreator(part) ? part.replace(/helm/gi, '____') : part)).join('')
}

const TERRAFORM_BLOCK =
  /^(?=[ \t]*resource +"|(?:resource|data|module|locals|provider|terraform|variable|output|check)\b.*\{)/m

/** Terraform only prints its outputs and checks. */
const withoutOutputs = (text: string): string =>
  text
    .split(TERRAFORM_BLOCK)
    .map(block => (/^(?:output|check)\b/.test(block) ? block.replace(/helm/gi, '____') : block))
    .join('')

/** Writes the here-document of a provisioner's command as a string, with the same offsets. */
const quoteHeredocs = (text: string): string =>
  text.replace(
    /(?<=\bcommand *= *)(<<-?(\w{3,}))(\r?\n[\s\S]*?\n[ \t]*)\2\b/g,
    (_, start: string, word: string, body: string) => '"""'.padEnd(start.length) + body + '"""'.padEnd(word.length),
  )

/** `path` decides the language of `text`. */
export function listCodePieces(text: string, path: string): CodePiece[] {
  if (/\.ya?ml$/.test(path)) return listCodeOfYaml(text)
  const code = withoutTests(text, path)
  if (/\.(?:tf|tofu|hcl)$/.test(path)) return listCommandLines(quoteHeredocs(withoutOutputs(code)), false)
  // The key of a task of mise can be its name.
  if (path.endsWith('.toml')) return listCommandLines(code, false).map(piece => ({ ...piece, mayBeText: false }))
  const ofStrings = listCommandLines(code, true)
  if (isProgramFileName(path) || path.endsWith('Tiltfile')) return ofStrings
  // PowerShell often collects the arguments in a list.
  return [...listCodeOfLines(code), ...ofStrings.filter(({ isList }) => isList)]
}

const CONDITION_LINE = /^.*\b(?:if|elif|else|when|unless|condition|case)\b(?! __name__).*/gm

/** Pieces with the same indentation after the same condition run together. In YAML, a step's condition can follow its code. */
export function listGuardedPieces(text: string, path: string): CodePiece[] {
  const pieces = listCodePieces(text, path)
  const conditions = pieces.length > 1 ? [...blankCommentLines(text).matchAll(CONDITION_LINE)] : []
  return pieces.map(piece => {
    const { start, end } = piece.span
    const lineStart = text.lastIndexOf('\n', start) + 1
    const stepEnd = /\.ya?ml$/.test(path) ? end + text.slice(end).search(/\n *- |$/) : start
    const last = conditions.findLast(({ index }) => index <= stepEnd && (index <= start || index > end))
    const depth = (last?.index ?? 0) >= lineStart ? 'own' : text.slice(lineStart, start + 1).search(/\S/)
    return { ...piece, condition: last && `${last[0].trim()} ${depth}` }
  })
}
