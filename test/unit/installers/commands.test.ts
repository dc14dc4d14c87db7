// biome-ignore-all lint/suspicious/noTemplateCurlyInString: The inputs are shell scripts and workflows.
import { describe, expect, it } from 'vitest'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import { mutated } from '../../fuzz/mutators.ts'
import { assertLinearGrowth } from '../../support/growth.ts'
import { randomFrom } from '../../support/random.ts'
import { format, GITLAB, HELM, job, read, SCRIPT, step, WORKFLOW } from './read-commands.ts'

const DEV_AND_PROD = ['@dev dev/app env/dev.yaml', '@prod prod/app env/prod.yaml']
const inJob = (lines: string[]): string[] => lines.map(line => `@go${line}`)

type Case = [title: string, text: string, expected: string[]]

const CASES: Record<string, Case[]> = {
  [SCRIPT]: [
    [
      'commands that install nothing',
      `# ${HELM}\necho ${HELM}\ncat <<E\n${HELM}\nE\n${HELM} --dry-run\nhelm diff upgrade a charts/app\nsudo echo ${HELM}\nhelm install a ./none`,
      [],
    ],
    ['wrappers and CRLF', 'H=helm3\r\nsudo -E retry 3 $H secrets upgrade app \\\r\n charts/app -n a\r\n', ['a/app']],
    [
      'precedence',
      `${HELM} --set-literal l=a,b --set-file f=x --set-string s=1 --set a=1 --set-json 'j.k=[1]' -f env/dev.yaml`,
      ['?/app env/dev.yaml {"j":{"k":[1]}} a=1 string:s=1 string:f=? string:l=a\\,b'],
    ],
    ['defaults', `NS=\${NS:-a}\n${HELM} -n $NS --set a=$NS,b=$(date)`, ['a/app a=?,b=?']],
    [
      'unknown sources',
      `set -- $A\n${HELM} $EXTRA "$@" -f "$V" -f gone.yaml --set $K=1 --post-renderer x`,
      ['?/app <$V> <gone.yaml> <$K> <$@> <a post-renderer> <$EXTRA>'],
    ],
    ['a variable that picks a file', `${HELM} -n $1 -f env/$1.yaml`, DEV_AND_PROD],
    ['the default file first', `E=\${E:-prod}\n${HELM} -n $E -f env/$E.yaml`, DEV_AND_PROD.toReversed()],
    ['case', `case $1 in dev) F=dev;; prod) F=prod;; *) exit 1;; esac\n${HELM} -n $1 -f env/$F.yaml`, DEV_AND_PROD],
    [
      'commands in branches',
      `if x; then ${HELM} -n dev -f env/dev.yaml; else ${HELM} -n prod -f env/prod.yaml; fi`,
      DEV_AND_PROD,
    ],
    ['equal branches', `if helm status app; then ${HELM}; else helm install app charts/app; fi`, ['?/app']],
    ['functions and loops', `go() { local n=$1; ${HELM} -n $n; }\nfor x in a b; do go $x; done`, ['a/app; b/app']],
    [
      'conditional flags',
      `A=(--set a=1)\n[ -n "$X" ] && A+=(--set b.c=2 --wait)\nif y; then D=--debug; fi\n${HELM} "\${A[@]}" $D`,
      ['?/app a=1 <b.c>'],
    ],
    [
      'options of the script',
      `N=a\nwhile x; do case $1 in -n) N=$2;; esac; done\n${HELM} -n $N --set n=$N`,
      ['a/app n=?'],
    ],
    [
      'an early return',
      `f() { if x; then echo a; return; fi; echo b; }\ng() { x && return; exit 1; }\ng\n${HELM} -n $(f)`,
      ['?/app'],
    ],
    [
      'folders',
      'cd "$(dirname "${BASH_SOURCE[0]}")"\n. ./lib.sh\npushd ../charts\nhelm install app app -n $NS -f "$(git rev-parse --show-toplevel)/env/dev.yaml"',
      ['lib/app env/dev.yaml'],
    ],
    [
      'remote charts',
      'helm repo add r https://r.example\nhelm install a r/b --version 1\nhelm install c oci://o.example/d:2',
      ['?/a https://r.example/b:1; ?/c oci://o.example/d:2'],
    ],
    [
      'unknown charts',
      'helm install a app-1.0.0.tgz\nhelm install b charts/$X',
      ['?/a one of charts/app; ?/b one of charts/app'],
    ],
    [
      '--reuse-values',
      `${HELM} --set a=1\n${HELM} --reuse-values --set b=2\nx && ${HELM} --reuse-values --set c=3`,
      ['?/app a=1 b=2 <c>'],
    ],
    [
      'an edited file',
      `sed -i s/a/b/ env/dev.yaml\n${HELM} -f env/dev.yaml`,
      ['?/app env/dev.yaml <a command that writes dev.yaml>'],
    ],
    ['a test cluster', `kind create cluster\n${HELM}`, ['test ?/app']],
    ['a Make target that creates a cluster', `make kind-up\n${HELM}`, ['test ?/app']],
    ['growth and recursion', `A=aa\n${'A=$A$A\n'.repeat(60)}f() { f; }\nf\n${HELM} --set a=$A`, ['?/app a=?']],
  ],
  Makefile: [
    [
      'variables',
      'HELM ?= helm\nN ?= a\nF = --set a=$(B)\nB := 1\nF += --set n=$(N)\ngo:\n\tcd env\n\t@$(HELM) install app charts/app \\\n\t  -n $(N) $(F) --set s=$(shell date)',
      ['@go a/app a=1 n=? s=?'],
    ],
    ['target variables', `N = a\ngo: N = b\ngo: up\n\t${HELM} -n $(N)\nup:\n\tkind create cluster`, ['@go test b/app']],
    ['an empty variable', `E =\ngo:\n\t${HELM} -n $(E) -f env/$(E).yaml`, inJob(DEV_AND_PROD)],
    ['conditionals', `F = --wait\nifdef X\nF += --set a=1\nendif\ngo:\n\t${HELM} $(F)`, ['@go ?/app <a>']],
    ['call', `define up\n\t${HELM} -n $(1)\nendef\ngo:\n\t$(call up,a)`, ['@go a/app']],
  ],
  [WORKFLOW]: [
    [
      'env',
      `env: {A: a, B: a}\n${job('env: {B: b}\ndefaults: {run: {working-directory: charts}}\nsteps:\n- env: {C: c}\n  run: helm install $A ./app -n ${{ env.B }} --set c=$C,d=${{ github.sha }}')}`,
      ['@go b/a c=c,d=?'],
    ],
    [
      'a matrix',
      job(
        `strategy: {matrix: {e: [dev, prod], k: [1, 2]}}\nsteps:\n- run: ${HELM} -n \${{ matrix.e }} -f env/\${{ matrix.e }}.yaml`,
      ),
      inJob(DEV_AND_PROD),
    ],
    [
      'inputs',
      `on: {workflow_dispatch: {inputs: {ns: {default: a}}}}\n${job(`steps:\n- uses: helm/kind-action@v1\n- run: ${HELM} -n \${{ inputs.ns }}`)}`,
      ['@go test a/app'],
    ],
    [
      'GITHUB_ENV',
      job(`env: {N: a}\nsteps:\n- run: echo "N=b" >> $GITHUB_ENV; cd env\n- run: ${HELM} -n $N`),
      ['@go b/app'],
    ],
    [
      'PowerShell',
      step(
        'pwsh',
        "$ErrorActionPreference = 'Stop'\n& helm.exe upgrade app .\\charts\\app `\n -n $env:N -f env\\dev.yaml --set \"a\\.b=$x,c=${{ github.sha }}\" --set 'd=$e'\nx | y",
      ),
      ['@go a/app env/dev.yaml a\\.b=?,c=? d=$e'],
    ],
    ['cmd', step('cmd', `@echo off\n${HELM} ^\n -n %N% --set "a=%X%"`), ['@go a/app a=?']],
    [
      'a Windows runner',
      job(`runs-on: windows-2022\nsteps:\n- run: ${HELM} -f env\\dev.yaml`),
      ['@go ?/app env/dev.yaml'],
    ],
    ['an unknown runner', job(`runs-on: \${{ vars.R }}\nenv: {N: a}\nsteps:\n- run: ${HELM} -n $env:N`), ['@go a/app']],
    [
      'bash on Windows',
      job(`runs-on: windows-2022\nenv: {N: a}\nsteps:\n- {shell: bash, run: ${HELM} -n $N}`),
      ['@go a/app'],
    ],
    [
      'a default shell',
      `defaults: {run: {shell: cmd}}\n${job(`env: {N: a}\nsteps:\n- run: ${HELM} -n %N%`)}`,
      ['@go a/app'],
    ],
    ['a PowerShell block', step('pwsh', `if ($x) {\n  ${HELM} -n a\n}`), ['@go a/app']],
    ['an assignment in PowerShell', step('pwsh', `$env:N = 'b'\n${HELM} -n $env:N`), ['@go b/app']],
    ['splatting', step('pwsh', "$a = 'upgrade', 'app', 'charts/app'\nhelm @a"), ['@go ?/? <an expression>']],
    ['Python', step('python', 'run([\n  "helm",\n  "upgrade",\n  name,\n  "charts/app",\n])'), ['@go ?/?']],
    ['Python without a chart', step('python', 'os.system(f"helm install {n} {c}")'), []],
    [
      'PowerShell that installs nothing',
      step('pwsh', `choco install kubernetes-helm\nWrite-Host "${HELM}"\nif ($x) { helm plugin install y }\n# ${HELM}`),
      [],
    ],
    ['GITHUB_ENV in PowerShell', `${step('pwsh', '"N=b" >> $env:GITHUB_ENV')}    - run: ${HELM} -n $N`, ['@go ?/app']],
  ],
  [GITLAB]: [
    [
      'extends',
      `variables: {N: a}\n.base:\n  before_script: [cd charts]\n  script: &s\n  - helm install app ./app -n $N\ngo:\n  extends: .base\n  variables: {N: $M, M: b}\n  script: [*s]`,
      ['@go b/app'],
    ],
    [
      'a matrix',
      `go:\n  parallel: {matrix: [{E: [dev, prod]}]}\n  script: ${HELM} -n $E -f env/$E.yaml`,
      inJob(DEV_AND_PROD),
    ],
  ],
}

describe.each(Object.entries(CASES))('helm commands in %s', (path, cases) => {
  it.each(cases)('reads %s', (_, text, expected) => expect(format(path, text)).toEqual(expected))

  it('reads mutated texts without throwing', () => {
    const random = randomFrom(196)
    const pick = (): string => cases[random(cases.length)]?.[1] ?? ''
    for (let round = 0; round < 400; round++) {
      const text = mutated(pick(), random, pick())
      for (const { origin, unknown } of read(path, text).flatMap(({ releases }) => releases)) {
        expect(origin.start <= origin.end && origin.end <= text.length, text).toBe(true)
        for (const { title } of unknown) expect(title, text).not.toContain('\ue010')
      }
    }
  })
})

describe('helm commands', () => {
  it.each([
    [SCRIPT, `a\r\nb\r\n${HELM}\r\n`],
    ['Makefile', `go:\n\ta\n\t${HELM}\n`],
    [WORKFLOW, job(`steps:\n- run: |\n    apt install \${{ a.b }}\n    ${HELM}\n    b`)],
  ])('locates the command in %s', (path, text) => {
    const origin = read(path, text)[0]?.releases[0]?.origin
    expect(text.slice(origin?.start, origin?.end)).toBe(HELM)
  })

  it('keeps the text of an unknown source if another flag changes', () => {
    const readUnknown = (flags: string) =>
      read(SCRIPT, `${HELM} ${flags} -f $V`)[0]?.releases[0]?.unknown.map(({ text }) => text)
    expect(readUnknown('--timeout $T')).toEqual(readUnknown(''))
  })

  it('limits the combinations', () => {
    const plans = read(SCRIPT, HELM + [...'ABCDEFG'].map(name => ` -f env/$${name}.yaml`).join(''))
    expect(plans.length).toBeLessThanOrEqual(32)
    expect(new Set(plans.map(({ name }) => name)).size).toBe(plans.length)
  })

  it.each([
    [SCRIPT, (at: number) => `if x; then N${at}=a; fi\n${HELM} -n n${at}\n`],
    ['Makefile', (at: number) => `N${at} = a\ngo${at}:\n\t${HELM} -n $(N${at})\n`],
  ])('takes linear time for %s', (path, write) => {
    assertLinearGrowth(800, size =>
      expect(
        read(path, Array.from({ length: size }, (_, at) => write(at)).join('')).flatMap(({ releases }) => releases),
      ).toHaveLength(size),
    )
  })
})

describe('GitLab includes', () => {
  const go = `go:\n  script: ${HELM} -n $N`
  it.each<[string, string, Record<string, string>, string[]]>([
    ['a job', 'include: /ci/a.yml\nvariables: {N: a}', { 'ci/a.yml': `variables: {N: b}\n${go}` }, ['@go a/app']],
    ['variables', `include: [{local: ci/a.yml}]\n${go}`, { 'ci/a.yml': 'variables: {N: b}' }, ['@go b/app']],
    ['a merged job', 'include: ci/a.yml\ngo: {variables: {N: a}}', { 'ci/a.yml': go }, ['@go a/app']],
    [
      'a template through a wildcard and a cycle',
      'include: ["ci/*.yml"]\ngo: {extends: .go, variables: {N: a}}',
      { 'ci/a.yml': 'include: [.gitlab-ci.yml, ci/b/c.yml]', 'ci/b/c.yml': `.${go}` },
      ['@go a/app'],
    ],
    [
      'a file that is named like a pipeline',
      'include: a.gitlab-ci.yml\nvariables: {N: a}',
      { 'a.gitlab-ci.yml': go },
      ['@go a/app'],
    ],
    [
      'variables with rules',
      `include: [{local: a.yml, rules: [{if: $X}]}]\n${go}`,
      { 'a.yml': 'variables: {N: b}' },
      ['@go ?/app'],
    ],
  ])('reads %s', (_, text, others, expected) => expect(format(GITLAB, text, others)).toEqual(expected))

  it('does not take a local file for that of another project', () => {
    const plans = read(GITLAB, 'include: [{project: p, file: ci/a.yml}]', { 'ci/a.yml': go })
    expect(plans.map(({ name }) => name)).toEqual(['ci/a.yml'])
  })

  it('keeps the jobs of includes with rules apart', () => {
    const text = 'include: [{local: a.yml, rules: [{if: $A}]}, {local: b.yml, rules: [{if: $B}]}]'
    const found = read(GITLAB, text, { 'a.yml': `${go}\n  variables: {N: a}`, 'b.yml': `${go}\n  variables: {N: b}` })
    expect(found.map(({ name, releases: [first] }) => [name, first?.namespace, first?.origin.file.path])).toEqual([
      ['a.yml@go', 'a', 'a.yml'],
      ['b.yml@go', 'b', 'b.yml'],
    ])
  })
})

describe('limits', () => {
  const { depth, valueLength, pathVariables, makeConditionals, prerequisites } = INPUT_LIMITS.helmCommands

  it('reports conditionals of a Makefile that are nested too deeply', () => {
    const nest = (count: number): string => `${'ifeq (a,a)\n'.repeat(count)}N = a\n${'endif\n'.repeat(count)}`
    const rule = `go:\n\t${HELM} -n $(N)`
    expect(format('Makefile', nest(makeConditionals) + rule)).toEqual(['@go a/app'])
    expect(format('Makefile', nest(makeConditionals + 2) + rule)).toEqual(['unread ?/? <Makefile>'])
    expect(format('Makefile', `include a.mk\n${rule}`, { 'a.mk': nest(makeConditionals + 2) })).toEqual([
      '@go unread ?/? <Makefile>',
    ])
  })

  it('reports a Make target with too many prerequisites', () => {
    const chain = (count: number): string =>
      `go: N = a\ngo: t0\n${Array.from({ length: count }, (_, at) => `t${at}: t${at + 1}\n`).join('')}\t${HELM} -n $(N)`
    expect(format('Makefile', chain(prerequisites - 1))[0]).toBe('@go a/app')
    expect(format('Makefile', chain(prerequisites))[0]).toBe('@go unread ?/? <Makefile>')
  })

  it('reports a script that is nested too deeply', () => {
    const [plan] = read(SCRIPT, `${'{ '.repeat(depth + 2)}${HELM}${'; }'.repeat(depth + 2)}`)
    expect(plan?.unread).toHaveLength(1)
  })

  it('treats a very long value as unknown', () => {
    expect(format(SCRIPT, `N=${'a'.repeat(valueLength + 1)}\n${HELM} --set n=$N`)).toEqual(['?/app n=?'])
  })

  it('does not match files to a path with too many variables', () => {
    expect(format(SCRIPT, `${HELM} -f env/${'$E'.repeat(pathVariables + 1)}.yaml`)).toEqual(['?/app <$E>'])
  })

  it('keeps values unknown beyond the last variant', () => {
    const names = [...'ABCDEFG']
    const branches = names.map(name => `if ${name}; then ${name}=a; else ${name}=b; fi\n`).join('')
    const lines = format(SCRIPT, `${branches}${HELM} -n $${names.join('$')}`)
    expect(lines.length).toBeLessThanOrEqual(INPUT_LIMITS.installers.variants)
    expect(lines.some(line => line.endsWith('?/app'))).toBe(true)
  })
})

describe('an assignment that may not run is not certain', () => {
  it.each([
    ['a while loop', 'while x; do N=b; done'],
    ['an until loop', 'until x; do N=b; done'],
    ['an option loop', 'while [ $# -gt 0 ]; do case $1 in --b) N=b; shift;; *) exit 1;; esac; done'],
    ['a later option', 'f() { while x; do case $1 in --b) N=b;; esac; shift; done; }\nf --a --b'],
    ['a conditional return', 'f() { x && return; N=b; }\nf'],
    ['a nested return', 'f() { if x; then if y; then return; fi; fi; N=b; }\nf'],
    ['a return in a loop', 'f() { for i in 1 2; do x && return; done; N=b; }\nf'],
    ['a conditional break', 'for i in a b; do N=$i; x && break; done'],
  ])('%s', (_, text) => {
    const plans = read(SCRIPT, `N=a\n${text}\n${HELM} -n $N`)
    expect(plans.map(({ releases }) => releases[0]?.namespace).sort()).toEqual(['a', 'b'])
  })

  it('is certain again after the function', () => {
    expect(format(SCRIPT, `N=a\nf() { x && return; y; }\nf\nN=b\n${HELM} -n $N`)).toEqual(['b/app'])
  })
})

it('a case arm matches each of its words', () => {
  const text = `case $1 in prod|production) F=prod;; dev) F=dev;; *) exit 1;; esac\n${HELM} -n $1 -f env/$F.yaml`
  expect(format(SCRIPT, text)).toEqual([
    '@prod prod/app env/prod.yaml',
    '@production production/app env/prod.yaml',
    '@dev dev/app env/dev.yaml',
  ])
  expect(format(SCRIPT, `case $1 in prod|production) ;; *) exit 1;; esac\n${HELM} -n $1`)).not.toEqual(['prod/app'])
})
