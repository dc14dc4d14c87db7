import { describe, expect, it } from 'vitest'
import { format, HELM, job, SCRIPT, WORKFLOW } from './read-commands.ts'

const makefile = (declaration: string, flags = '$(ARGS)'): string => `${declaration}\ngo:\n\t${HELM} ${flags}\n`

describe('the optional flags of a Makefile', () => {
  it.each([
    ['ARGS ?=', '@go ?/app'],
    ['ARGS =', '@go ?/app'],
    ['ARGS ?= -f env/dev.yaml', '@go ?/app env/dev.yaml'],
    ['', '@go ?/app <$ARGS>'],
    ['ARGS ?= $(OTHER_ARGS)', '@go ?/app <$OTHER_ARGS>'],
  ])('with %j', (declaration, expected) => {
    expect(format('Makefile', makefile(declaration))).toEqual([expected])
  })

  it('stay unknown as the value of a flag', () => {
    expect(format('Makefile', makefile('ARGS ?=', '-f $(ARGS)'))).toEqual(['@go ?/app <$ARGS>'])
  })

  it('stay unknown after an export', () => {
    expect(format('Makefile', makefile('ARGS ?='), { [SCRIPT]: 'export ARGS=-fx\nmake go' })).toEqual([
      '@go ?/app <$ARGS>',
    ])
  })

  it('are those of a caller, and a value of --set is never in a name', () => {
    const plans = format('Makefile', makefile('ARGS ?=\nprod:\n\t$(MAKE) go \\\n  ARGS=--set=a=secret'))
    expect(plans).toEqual(['@go@called ?/app a=secret', '@go@default ?/app <$ARGS>'])
  })
})

describe('the arguments of a script', () => {
  const formatWith = (code: string) => format(SCRIPT, `${HELM} "$@"`, { [WORKFLOW]: job(`steps:\n- run: ${code}`) })

  it.each(['ls', 'ci/x.sh', 'bash ci/x.sh && ls', 'ci/xx.sh a'])('are empty with %j', code => {
    expect(formatWith(code)).toEqual(['?/app'])
  })

  it.each(['ci/x.sh -f a', 'ci/x.sh $A', '>\n    ci/x.sh\n    -f a', 'S=ci/x.sh; $S -f a', 'cat a | xargs ci/x.sh'])(
    'are unknown with %j',
    code => {
      expect(formatWith(code)).toEqual(['?/app <$@>'])
    },
  )

  it.each([`set -- -f a "$@"\n${HELM} "$@"`, `go() { ${HELM} "$@"; }`])('are unknown in %j', script => {
    expect(format(SCRIPT, script)).toEqual(['?/app <$@>'])
  })
})
