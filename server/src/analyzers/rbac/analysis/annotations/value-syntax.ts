/** The valid values of an annotation. */
export type ValueSyntax =
  | { type: 'choice'; of: readonly string[] }
  | { type: 'integer'; least?: number; most?: number }
  /**
   * A delimited list of values from `of`. `gone` maps obsolete values, and values of another tool, to their
   * replacements.
   */
  | { type: 'list'; of: readonly string[]; separator: ',' | ';'; gone?: Readonly<Record<string, string>> }
  /** Name=value, separated by commas; spaces are ignored. */
  | { type: 'options'; of: Readonly<Record<string, readonly string[]>> }
  | { type: 'pattern'; matches: RegExp; words: string; hint?(text: string): string | undefined }
  /** JSON of an object of this kind. */
  | { type: 'json'; kind: string }

export const TRUE: ValueSyntax = { type: 'choice', of: ['true'] }

export const BOOLEAN: ValueSyntax = { type: 'choice', of: ['true', 'false'] }

export const GUID: ValueSyntax = {
  type: 'pattern',
  matches: /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/i,
  words: 'a GUID such as 00000000-0000-0000-0000-000000000000',
}

export const ROLE_ARN: ValueSyntax = {
  type: 'pattern',
  matches: /^arn:aws(?:-[a-z]+){0,3}:iam::\d{12}:role\/[\w+=,.@/-]{1,600}$/,
  words: 'the ARN of an IAM role: arn:aws:iam::123456789012:role/NAME',
  hint(text) {
    if (!text.startsWith('arn:')) return 'a name is not an ARN'
    if (/:instance-profile\//.test(text)) return 'not an instance profile'
    if (/:policy\//.test(text)) return 'not a policy'
    return undefined
  },
}

export const GOOGLE_ACCOUNT: ValueSyntax = {
  type: 'pattern',
  matches: /^[a-z0-9.:-]{1,100}@[a-z0-9.:-]{1,100}\.gserviceaccount\.com$/,
  words: 'the email address of a Google service account: NAME@PROJECT.iam.gserviceaccount.com',
  hint: text => (text.includes('@') ? undefined : 'a name is not enough'),
}
