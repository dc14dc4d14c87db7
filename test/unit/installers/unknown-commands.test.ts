import { describe, expect, it } from 'vitest'
import { mutated } from '../../fuzz/mutators.ts'
import { randomFrom } from '../../support/random.ts'
import { format, GITLAB, HELM, job, read, SCRIPT, step, WORKFLOW } from './read-commands.ts'

const KNOWN = ['@go a/app']
const UNKNOWN = ['@go ?/app']

const STEPS: [shell: string, code: string, expected: string[]][] = [
  ['pwsh', `${HELM} -n a # -n b`, KNOWN],
  ['pwsh', `${HELM} --set a=b#c`, ['@go ?/app a=b#c']],
  ['pwsh', `<#\n${HELM}\n#>`, []],
  ['pwsh', `${HELM} -n a 2>&1 | Out-Null`, KNOWN],
  ['pwsh', `${HELM} -n a2>log`, ['@go a2/app']],
  ['pwsh', `Write-Host "Deploy (prod"; ${HELM} -n a`, KNOWN],
  ['pwsh', `if ($LASTEXITCODE) { exit 1 }\n$out = ${HELM} -n a`, KNOWN],
  ['pwsh', `exit\n${HELM}`, UNKNOWN],
  ['pwsh', `${HELM} --set a=$true --set b=$(git describe)`, ['@go ?/app a=true b=?']],
  ['pwsh', `$ns = "a"\n${HELM} -n $NS`, KNOWN],
  ['pwsh', `$n = "a"\nif ($x) { $n = "b" }\n${HELM} -n $n`, UNKNOWN],
  ['pwsh', `function f { $script:n = "b" }\n$n = "a"\nf\n${HELM} -n $n`, UNKNOWN],
  ['pwsh', `$n = "a"\n$n += "b"\n${HELM} -n $n`, UNKNOWN],
  ['pwsh', `$n = "a"\n$m, $n = x\n${HELM} -n $n`, UNKNOWN],
  ['pwsh', `$n = "a" | x\n${HELM} -n $n`, UNKNOWN],
  ['pwsh', `$n = "a"\n${HELM} -n $n.Length`, UNKNOWN],
  ['pwsh', `param([string]$n = "a")\n${HELM} -n $n`, UNKNOWN],
  ['pwsh', `${HELM} --set a=$env:N`, ['@go ?/app a=a']],
  ['pwsh', `./env.ps1\n${HELM} --set a=$env:N`, ['@go ?/app a=?']],
  ['pwsh', `$env:HELM_NAMESPACE = 'a'\n${HELM}`, UNKNOWN],
  ['pwsh', 'Set-Location -Path charts/app\nhelm install app . -n a', KNOWN],
  ['pwsh', `if ($x) { Set-Location b }\n${HELM}`, UNKNOWN],
  ['pwsh', `x | Out-File env/dev.yaml\n${HELM} -f env/dev.yaml`, ['@go ?/app env/dev.yaml <an edit of a values file>']],
  ['pwsh', `if ($x) { ${HELM} --dry-run }`, []],
  ['pwsh', `if ($x) { ${HELM} --dry-run=none }`, UNKNOWN],
  ['pwsh', 'if (-not (Get-Command helm)) { choco install kubernetes-helm }\nhelm lint charts/app', []],
  ['pwsh', 'helm lint charts/app\nif ($x) { Write-Host "Run helm install" }', []],
  ['pwsh', `Invoke-Expression "${HELM}"`, UNKNOWN],
  ['pwsh', '$h = (Get-Command helm).Source\n& $h upgrade app charts/app', UNKNOWN],
  ['pwsh', 'if ($x) { helm install b oci://o.example/b:1 }\nhelm lint charts/app', ['@go ?/b oci://o.example/b:1']],
  ['pwsh', 'if ($x) { helm install b $chart }\nhelm lint charts/app', []],
  ['pwsh', 'if ($x) { helm install b $chart --set a=1 }\nhelm lint charts/app', ['@go ?/b <a>']],
  ['cmd', `rem ${HELM}\ncall ${HELM} -n a 2>&1`, KNOWN],
  ['cmd', `set "F=-n a"\n${HELM} %F%\nif errorlevel 1 echo helm upgrade failed`, ['@go ?/app <$F>']],
  ['cmd', `set /p N=\n${HELM} -n %N%`, UNKNOWN],
  ['cmd', `if exist x set N=b\n${HELM} -n %N%`, UNKNOWN],
  ['cmd', `if exist x ${HELM}`, UNKNOWN],
]

describe('PowerShell and cmd', () => {
  it.each(STEPS)('reads %s: %j', (shell, code, expected) =>
    expect(format(WORKFLOW, step(shell, code))).toEqual(expected),
  )

  it.each([
    ['ci/a.ps1', 'helm install app "$PSScriptRoot\\..\\charts\\app" -n a'],
    ['ci/a.cmd', '@echo off\r\ncd /d %~dp0..\r\nhelm install app charts\\app -n a'],
    ['a.bat', `${HELM} -n a`],
  ])('reads %s', (path, text) => expect(format(path, text)).toEqual(['a/app']))

  it.each([
    ['echo "N=b" | Out-File -FilePath $env:GITHUB_ENV -Append', UNKNOWN],
    ['if ($x) { "N=b" >> $env:GITHUB_ENV }', UNKNOWN],
    ['"N=b" | x | Out-File $env:GITHUB_ENV', UNKNOWN],
  ])('passes on %s', (code, expected) =>
    expect(format(WORKFLOW, `${step('pwsh', code)}    - run: ${HELM} -n $N`)).toEqual(expected),
  )

  it('reads mutated code without throwing', () => {
    const random = randomFrom(196)
    const pick = (): string => STEPS[random(STEPS.length)]?.[1] ?? ''
    for (let round = 0; round < 400; round++) read(round % 2 ? 'a.ps1' : 'a.cmd', mutated(pick(), random, pick()))
  })
})

describe('the inputs of a GitLab include', () => {
  const included = { 'a.yml': `spec: {inputs: {n: {default: a}}}\n---\ngo:\n  script: ${HELM} -n $[[ inputs.n ]]` }
  it.each([
    ['a.yml', KNOWN],
    ['[{local: a.yml, inputs: {n: b}}]', ['@go b/app']],
    ['[a.yml, {local: a.yml, inputs: {n: b}}]', UNKNOWN],
  ])('reads %s', (include, expected) => expect(format(GITLAB, `include: ${include}`, included)).toEqual(expected))

  it('does not trust the default of the main file', () => expect(format(GITLAB, included['a.yml'])).toEqual(UNKNOWN))
})

describe('the texts that a diff compares', () => {
  const set = `${HELM} --set a=$A`
  const withEnv = (shell: string, code: string): string =>
    job(`steps:\n- shell: ${shell}\n  env: {A: VALUE}\n  run: ${JSON.stringify(code)}`)
  const isChanged = (files: Record<string, string>): boolean => {
    const [before, after] = ['one', 'two'].map(value => {
      const texts = Object.entries(files).map(([path, text]) => [path, text.replace('VALUE', value)] as const)
      const plans = read('other.txt', '', Object.fromEntries(texts))
      expect(plans).not.toEqual([])
      return JSON.stringify(plans.map(each => [each.calls, each.unread, each.releases.map(r => r.unknown)]))
    })
    return before !== after
  }

  it.each<[string, Record<string, string>]>([
    ['an expression', { [WORKFLOW]: step('pwsh', `$A = x VALUE\n${set}`) }],
    ['the env of a block', { [WORKFLOW]: withEnv('pwsh', `if ($x) { ${HELM} --set "a=$($env:A + 1)" }`) }],
    [
      'the env of Python',
      { [WORKFLOW]: withEnv('python', 'run(["helm", "install", name, "charts/app", "--set", "a=" + env("A")])') },
    ],
    ['an export', { [WORKFLOW]: `${step('cmd', 'echo A=VALUE>> %GITHUB_ENV%')}    - run: ${set}` }],
    ['env in flow style', { [WORKFLOW]: withEnv('bash', SCRIPT), [SCRIPT]: set }],
    ['the env of a PowerShell script', { [WORKFLOW]: withEnv('pwsh', './a.ps1'), 'a.ps1': `${HELM} --set a=$env:A` }],
    [
      'an included caller',
      { [GITLAB]: 'include: a.yml\nvariables: {A: VALUE}', 'a.yml': `go: {script: ${SCRIPT}}`, [SCRIPT]: set },
    ],
    [
      'an include with rules',
      { [GITLAB]: `include: [{local: a.yml, rules: []}]\ngo: {script: ${set}}`, 'a.yml': 'variables: {A: VALUE}' },
    ],
    ['the variables of a rule', { [GITLAB]: `go: {script: ${set}, rules: [{variables: {A: VALUE}}]}` }],
    [
      'an input with a function',
      {
        [GITLAB]: 'include: [{local: a.yml, inputs: {a: VALUE}}]',
        'a.yml': `go:\n  script: ${HELM} --set a=$[[ inputs.a | expand_vars ]]`,
      },
    ],
    ['a post-renderer', { [SCRIPT]: `${HELM} --post-renderer ./p.sh`, 'p.sh': 'sed s/a/VALUE/' }],
    ['the arguments of a post-renderer', { [SCRIPT]: `${HELM} --post-renderer x --post-renderer-args VALUE` }],
  ])('change with %s', (_, files) => expect(isChanged(files)).toBe(true))

  it.each<[string, Record<string, string>]>([
    ['a message next to a known command', { [WORKFLOW]: step('pwsh', `Write-Host "(VALUE)"\n${HELM}`) }],
    [
      'an unread variable in flow style',
      { [WORKFLOW]: job(`env: {A: a, B: VALUE}\nsteps:\n- run: ${SCRIPT}`), [SCRIPT]: set },
    ],
    ['a variable without rules', { [GITLAB]: `variables: {B: VALUE}\ngo: {script: ${set}}` }],
    ['a script that is not the post-renderer', { [SCRIPT]: `${HELM} --post-renderer ./p.sh`, 'q.sh': 'VALUE' }],
  ])('do not change with %s', (_, files) => expect(isChanged(files)).toBe(false))
})

it('finds a command in a file that a script sources', () => {
  const library = { 'ci/lib.sh': `helm_install() { ${HELM} -n $1; }` }
  expect(format(SCRIPT, 'test -f x && . ci/lib.sh\nhelm_install a', library)).toContain('a/app')
})
