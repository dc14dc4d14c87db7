/** What hovers and pages show for files that kustomize builds, and next to charts that were not read. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { folderWith } from '../support/cli/in-process.ts'
import { editorFiles } from '../unit/client/editor-files.ts'
import { inWindow } from './in-window.ts'
import { repeatGesture, type VsCode } from './vscode/index.ts'

const size = { width: 1280, height: 800, scale: 1 }

const ADDED_LABEL = {
  'base/kustomization.yaml':
    'resources: [app.yaml, policy.yaml, closed.yaml]\nlabels: [{pairs: {suite: docks}, includeSelectors: true}]\n',
  'base/closed.yaml':
    'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: closed}\nspec: {podSelector: {}}\n',
}

const seeAnswer = ({ answerPage }: VsCode, pattern: RegExp): Promise<void> =>
  answerPage.getByText(pattern).filter({ visible: true }).first().waitFor()

describe.each([
  ['light', 'Default Light Modern'],
  ['dark', 'Default Dark Modern'],
])('in a %s theme', (theme, colorTheme) => {
  const copyOf = (name: string, changedFiles: Record<string, string> = {}) =>
    folderWith({
      ...Object.fromEntries(editorFiles(name).map(({ uri, text }) => [uri, text])),
      ...changedFiles,
      '.vscode/settings.json': JSON.stringify({ 'workbench.colorTheme': colorTheme }),
    })

  test('a hover has a section for each overlay, and a namespace lists pods that only its policy names', async () => {
    await inWindow({ folder: copyOf('overlays'), file: 'base/policy.yaml', size }, async code => {
      await repeatGesture('hover over podSelector', async () =>
        assert.match(await code.hover('podSelector'), /In dev.*Deployment dev-stock.*In prod.*no workload/s),
      )
      await code.screenshot(`overlays-hover-${theme}`)
      await code.open('prod/open.yaml')
      await repeatGesture('hover over the port', async () => assert.match(await code.hover('web'), /port 7300/))
      await code.screenshot(`patch-hover-${theme}`)
      await code.run('Whichrule: Show Allowed Connections')
      await code.editorPage.getByText('Focus on: market').waitFor()
      await code.editorPage.getByText('app=stock').filter({ visible: true }).first().waitFor()
      await code.screenshot(`namespace-connections-${theme}`)
    })
  })

  test('a denial shows the policy that nearly allows it', async () => {
    await inWindow({ folder: copyOf('overlays', ADDED_LABEL), file: 'base/policy.yaml', size }, async code => {
      await code.explainText('trial/dev-till -> trial/dev-stock 7400')
      await seeAnswer(code, /dev-stock would allow it.*no label "suite"/)
      await code.screenshot(`near-miss-${theme}`)
    })
  })

  test('Allow This edits the known role of an account whose answer depends on a chart', async () => {
    await inWindow({ folder: copyOf('remote-accounts'), file: 'access.yaml', size }, async code => {
      await code.explainText('get configmaps -n lobby --as lobby/board')
      await seeAnswer(code, /Depends/)
      await code.answerButton('Allow This').click()
      await code.answerButton('Apply').first().waitFor()
      await code.screenshot(`allow-under-depends-${theme}`)
      await code.answerButton('Apply').first().click()
      await seeAnswer(code, /Allowed/)
    })
  })
})
