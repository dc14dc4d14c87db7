/** Removes the parts of a program that cannot reach a helm command. Any other line may, because the language is not evaluated. */

const STRING = String.raw`(?:"""(?:[^"]|"(?!""))*"""|(?!""")"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|\x60[^\x60]*\x60)`

/** Strings, names and operators. A call can have an effect, and a named argument can choose a file. */
const ARGUMENTS = String.raw`(?:${STRING}|=(?:sys\.std(?:err|out)|True)|[^()"'\x60=;])*?`

const PRINTER = String.raw`print(?:ln)?|fmt\.Print\w*|(?:console|[ks]?log|logger|logging)\.(?:log|[Dd]ebug|[Ii]nfo|[Ww]arn(?:ing)?|[Ee]rror|Print)(?:f|ln)?`

const MESSAGE = new RegExp(
  String.raw`^[ \t]*(?:(?:${PRINTER})\(${ARGUMENTS}\);?|(?:puts|println|Write-(?:Host|Warning|Verbose)) ${STRING})[ \t]*\r?$`,
  'gm',
)

/** Whether the program stops still counts, but not what it says. */
const ERROR_TEXT = new RegExp(
  String.raw`(?<=\b(?:raise \w+|throw new \w+|sys\.exit)\(\s{0,99})(?:[fr]?${STRING}\s*)+`,
  'g',
)

const DOCSTRING = /"""(?<=(?:^\s{0,999}|\b(?:def|class) .{0,300}:\r?\n[ \t]{1,99})""")[\s\S]*?"""/g

/** A call or an assignment inside a string. */
const HAS_EFFECT = /\{[^{}]*[(=]|\$\(/

/** A message then goes into a file, which can be one of values. */
const REDIRECTION =
  /redirect_std|\bas sys\.std|std(?:out|err)(?:\.write)? *=(?!=)(?<=[.$]\w+(?:\.write)? *=)|\bdup2\b|\breopen\b|\bset(?:Out|Output)\b/i

export function withoutMessages(program: string, path: string): string {
  if (REDIRECTION.test(program)) return program
  const remove = (text: string) => (HAS_EFFECT.test(text) ? text : '')
  const code = path.endsWith('.py') ? program.replace(DOCSTRING, '') : program
  return code.replace(MESSAGE, remove).replace(ERROR_TEXT, remove)
}
