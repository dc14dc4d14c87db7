import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('absent-objects', import.meta.url))
const size = { width: 1280, height: 1000, scale: 1 }

async function clickLens(code: VsCode): Promise<void> {
  await repeatGesture('click the code lens', () => code.clickLens('Explain match'))
}

const seeAnswer = (code: VsCode, pattern: RegExp): Promise<void> =>
  eventually(async () => assert.match((await code.answer()).map(({ label }) => label).join('\n'), pattern))

/** Counts the elements of the page whose text or bar has the theme's green. */
const countGreen = (code: VsCode): Promise<number> =>
  code.answerPage.locator('main').evaluate(main => {
    const styleOf = (element: typeof main) => main.ownerDocument.defaultView?.getComputedStyle(element)
    const probe = main.appendChild(main.ownerDocument.createElement('span'))
    probe.className = 'match'
    const green = styleOf(probe)?.color
    probe.remove()
    const styles = [...main.querySelectorAll('*')].map(element => styleOf(element as typeof main))
    return styles.filter(style => style?.color === green || style?.borderLeftColor === green).length
  })

test.each([
  ['shop/templates/disabled.yaml', 'NetworkPolicy', 'its chart does not install it'],
  ['rejected.yaml', 'NetworkPolicy', 'kube-apiserver rejects the policy'],
  ['reader/templates/role.yaml', 'Role', 'its template cannot be rendered'],
])('the answer for %s says that it lacks the %s, and is not green', async (file, kind, cause) => {
  await inWindow({ folder, file, size }, async code => {
    await clickLens(code)
    await seeAnswer(code, new RegExp(`^.* without this ${kind}\\nThis ${kind} is not part of the answer[^]*${cause}`))
    await code.rules()
    await code.screenshot(`absent-${file.split('/').at(-1)?.replace('.yaml', '')}`)
    assert.equal(await countGreen(code), 0)
    assert.equal(await code.page.locator('.tabs-container .tab').count(), 1)
  })
})

test('these words stay after a change of a field, but not for a typed request', async () => {
  await inWindow({ folder, file: 'rejected.yaml', size }, async code => {
    await clickLens(code)
    await code.form.whenFocused('From')
    await code.form.change('Port', '81')
    await eventually(async () => assert.equal((await code.form.read()).at(-1), 'Port: TCP 81'))
    await seeAnswer(code, /^.* without this NetworkPolicy\n/)
    await code.explainText('shop/(app=api) -> shop/(app=db) 81')
    await seeAnswer(code, /^Allowed by these files\nNetworkPolicy db has an error\./)
  })
})

test('the field Volume shows the answered type, and offers the other', async () => {
  await inWindow({ folder, file: 'driver.yaml', size }, async code => {
    await clickLens(code)
    await seeAnswer(code, /^Can be mounted\n/)
    assert.equal((await code.form.read())[1], 'Volume: inline')
    await code.screenshot('volume-inline')
    await code.form.change('Volume', 'PVC')
    await seeAnswer(code, /^Not mounted\n.*does not list Persistent/)
    assert.equal((await code.form.read())[1], 'Volume: PVC')
    await code.screenshot('volume-pvc')
  })
})

const similarObjects = fileURLToPath(new URL('similar-objects', import.meta.url))

test.each([
  ['viewer-role', /ClusterRole silo-viewer has no binding/],
  ['silo-ingress', /mill\/silo-ingress/],
  ['volume-driver', /^Can be mounted\n/],
])('the answer for %s.yaml starts with its object, and no other file opens', async (name, reason) => {
  await inWindow({ folder: similarObjects, file: `${name}.yaml`, size }, async code => {
    await clickLens(code)
    await seeAnswer(code, reason)
    await code.screenshot(`clicked-${name}`)
    const [pageText = ''] = await code.answerPage.locator('main').allInnerTexts()
    assert.equal(/([\w-]+)\.yaml:\d/.exec(pageText)?.[1], name)
    assert.doesNotMatch(pageText, /Allow This/)
    assert.equal(await code.page.locator('.tabs-container .tab').count(), 1)
  })
})
