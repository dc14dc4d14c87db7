/** The runner of test/cases/commands protects what a person wrote, and each case can fail. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { formatSection, isSlowCase, listCases, parseCase, readCase } from '../../support/cli/case-file.ts'
import { listFailures, listVerdicts } from '../../support/cli/expectations.ts'
import { folderWith } from '../../support/cli/in-process.ts'
import { hasShellCommand, updateCase } from '../../support/cli/run-case.ts'
import { splitArguments } from '../../support/cli/shell.ts'

const HAND_WRITTEN = `The   reason.

$ whichrule explain   'web -> db'
> status 0
> verdict denied
> not typo
`

const INPUT = '-- file a.yaml (quoted) --\n"a: 1\\r\\n"\n'

const CASE = `${HAND_WRITTEN}-- stdout --\n✗ Denied\n${INPUT}`

/** Updates a case with a program that prints `stdout`. Returns the text of the file afterward, and the error. */
async function update(text: string, stdout: string, status = 0): Promise<{ text: string; error: string | undefined }> {
  const path = join(folderWith({ 'a.case': text }), 'a.case')
  const error = await updateCase(path, async () => ({ stdout, stderr: '', status })).then(() => undefined, String)
  return { text: readFileSync(path, 'utf8'), error }
}

describe('an update', () => {
  test('only replaces the recording', async () => {
    const text = `${HAND_WRITTEN}-- stdout --\n✗ Denied  web → db\n${INPUT}`
    expect(await update(CASE, '✗ Denied  web → db\n')).toEqual({ text, error: undefined })
  })

  test.each([
    ['✓ Allowed\n', 0, 'the verdict is allowed, not denied'],
    ['✗ Denied\n✓ Allowed\n', 0, 'the verdict is denied and allowed'],
    ['', 0, 'the verdict is missing'],
    ['✗ Denied\n', 1, 'the status is 1, not 0'],
    ['✗ Denied by a typo\n', 0, 'the output has /typo/'],
  ])('writes nothing for the output %j with status %i', async (stdout, status, message) => {
    expect(await update(CASE, stdout, status)).toEqual({ text: CASE, error: expect.stringContaining(message) })
  })

  test('fails once a known failure is fixed', async () => {
    const text = CASE.replace('\n\n', '\n\n> known failure: It is allowed.\n\n')
    expect(await update(text, '✗ Denied\n')).toEqual({ text, error: expect.stringContaining('Remove the line') })
  })
})

test.each([
  ['> not typo', '> nto typo', 'is not an expectation'],
  ['> not typo', '> status 1', 'exactly one line'],
  ['> not typo', '> verdict depends', 'at most one verdict'],
  ['> not typo', '> adds typo', 'needs a line'],
  ['-- file', '-- files', 'is not a known section'],
])('a case is rejected if "%s" becomes "%s"', (line, mistake, message) => {
  expect(() => parseCase(CASE.replace(line, mistake))).toThrow(message)
})

test.each(['', 'a\n', 'a', 'a\r\nb', '-- stdout --\n'])('a section keeps the text %j', text => {
  expect(parseCase(HAND_WRITTEN + formatSection('file a (1).yaml', text)).files).toEqual(
    new Map([['a (1).yaml', text]]),
  )
})

test('arguments are quoted as in Bash', () => {
  const command = String.raw`whichrule 'a b' "it's" $'c\\\nd' e'"'f`
  expect(splitArguments(command)).toEqual(['a b', "it's", 'c\\\nd', 'e"f'])
})

describe('each case', () => {
  test('has a reason', () => {
    expect(listCases().filter(id => readCase(id).reason === '')).toEqual([])
  })

  test('has an expectation that a program without output fails', () => {
    const silence = { stdout: '', stderr: '', status: 0 }
    const acceptsSilence = (id: string): boolean =>
      readCase(id).steps.every(({ expectations }) => listFailures(expectations, silence, []).length === 0)
    expect(listCases().filter(acceptsSilence)).toEqual([])
  })

  test('expects the verdict of each answer that has one', () => {
    const lacksVerdict = (id: string): boolean =>
      readCase(id).steps.some(
        ({ command, expectations, recordedStdout }) =>
          command.startsWith('whichrule explain') && !expectations.verdict && listVerdicts(recordedStdout).length === 1,
      )
    expect(listCases().filter(id => !readCase(id).setup.knownFailure && lacksVerdict(id))).toEqual([])
  })

  test('that needs a shell is named NAME.slow.case', () => {
    expect(listCases().filter(id => !isSlowCase(id) && readCase(id).steps.some(hasShellCommand))).toEqual([])
  })
})
