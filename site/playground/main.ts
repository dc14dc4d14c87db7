import { buildMarksByUri } from '../../client/src/explain/marks.ts'
import audit from '../../examples/audit-policies/documentation-policy.yaml'
import access from '../../examples/bookstore/access.yaml'
import network from '../../examples/bookstore/network.yaml'
import pods from '../../examples/csi-driver/pods.yaml'
import driver from '../../examples/csi-driver/step-5-switch.yaml'
import { outlineAnswer } from '../../server/src/api/outline.ts'
import { check } from '../../server/src/index.ts'
import { answerTo, element, problemRow, stepList } from './answer.ts'
import { openEditor } from './editor.ts'
import { fromFragment, type Question, toFragment } from './link.ts'

const EXAMPLES = {
  'Audit policy': { text: audit, request: 'get pods/log web-0 -n shop --as alice' },
  NetworkPolicy: { text: network, request: 'bookstore/reports -> bookstore/db 5432' },
  RBAC: { text: access, request: 'get secrets db -n bookstore --as alice' },
  CSIDriver: { text: `${driver}---\n${pods}`, request: 'mount shop/web volume creds' },
}

const PAUSE_MS = 200
const MAX_PROBLEMS = 100

const byId = (id: string) => document.getElementById(id) as HTMLElement
const input = byId('request') as HTMLInputElement
const editor = openEditor(byId('editor'), updateSoon)
let timer: number | undefined

function updateSoon(): void {
  clearTimeout(timer)
  timer = window.setTimeout(update, PAUSE_MS)
}

const toCurrentFragment = (): string => toFragment({ text: editor.text(), request: input.value })

/** Keeps a link in the address bar current, so that a reload does not drop later edits. */
function updateLink(): void {
  const linked = fromFragment(location.hash)
  if (!linked || toFragment(linked) === toCurrentFragment()) return
  history.replaceState(null, '', toCurrentFragment())
  byId('shared').textContent = 'Copy the link again to share your changes.'
}

function update(): void {
  updateLink()
  const file = { uri: 'playground.yaml', text: editor.text() }
  const problems = check([file], { presets: ['security', 'tidy'] })
  const shown = problems.slice(0, MAX_PROBLEMS)
  const { verdicts, deciding } = answerTo(input.value, file)
  const rest =
    problems.length === 0
      ? 'None found. Only audit policies, NetworkPolicies, RBAC objects and CSIDrivers are checked.'
      : problems.length > shown.length
        ? `${problems.length - shown.length} more`
        : ''
  editor.show(shown, buildMarksByUri(deciding).get(file.uri))
  // A screen reader reads this part whenever it is replaced.
  if (byId('verdict').textContent !== verdicts.map(one => one.textContent).join(''))
    byId('verdict').replaceChildren(...verdicts)
  byId('trace').replaceChildren(...deciding.map(one => stepList(outlineAnswer(one), editor.reveal)))
  byId('problems').replaceChildren(
    ...shown.map(one => problemRow(one, editor.reveal)),
    ...(rest ? [element('li', {}, rest)] : []),
  )
}

function load({ text, request }: Question): void {
  input.value = request
  editor.replace(text)
  update()
}

async function share(): Promise<void> {
  history.replaceState(null, '', toCurrentFragment())
  try {
    await navigator.clipboard.writeText(location.href)
    byId('shared').textContent = 'Copied. The link contains the whole text.'
  } catch {
    byId('shared').textContent = 'The link is in the address bar. It contains the whole text.'
  }
}

const loadLink = () => load(fromFragment(location.hash) ?? EXAMPLES['Audit policy'])

byId('examples').append(
  ...Object.entries(EXAMPLES).map(([title, example]) => element('button', { onclick: () => load(example) }, title)),
)
byId('share').addEventListener('click', share)
input.addEventListener('input', updateSoon)
window.addEventListener('hashchange', loadLink)
loadLink()
