import { describe, expect, it } from 'vitest'
import { format, SCRIPT } from './read-commands.ts'

const PACKAGE = 'helm package charts/app --version $V'
const PUSH = 'helm push app-$V.tgz oci://o.example/charts'
const INSTALL = 'helm install app oci://o.example/charts/app'

describe('a chart that a job pushes and installs', () => {
  it.each([
    `${PACKAGE}\n${PUSH}\n${INSTALL} --version $V`,
    `${PACKAGE} && ${PUSH} && ${INSTALL}:$V`,
    `cd charts/app\nhelm package . -d out\nhelm push out/*.tgz oci://o.example/charts/\n${INSTALL}`,
  ])('is local in %j', script => {
    expect(format(SCRIPT, script)).toEqual(['?/app'])
  })

  it('is local in a Makefile', () => {
    const recipe = [PACKAGE, PUSH, `${INSTALL} --version $V`].join('\n\t')
    expect(format('Makefile', `go:\n\t${recipe}\n`)).toEqual(['@go ?/app'])
  })

  it.each([
    `${PACKAGE}\n${PUSH}\n${INSTALL} --version 1.0.0`,
    `${PACKAGE}\n${INSTALL} --version $V\n${PUSH}`,
    `${PACKAGE}\nif x; then ${PUSH}; fi\n${INSTALL} --version $V`,
    `${PACKAGE}\n${PUSH}/other\n${INSTALL} --version $V`,
    `${PUSH}\n${INSTALL} --version $V`,
  ])('stays remote in %j', script => {
    expect(format(SCRIPT, script)).toEqual([expect.stringMatching(/\/app:\S+$/)])
  })
})
