/**
 * Makes the matrix one stop for the Tab key, in which the arrow keys move. Without it, 60 workloads are 3,600 stops. It is
 * source text, because the types of the DOM are not available in the extension.
 */
export const MATRIX_SCRIPT = `
const scroller = document.querySelector('.connections')
const corner = scroller.querySelector('.corner')
const rows = [...scroller.querySelectorAll('tbody tr:not(.group)')]
const columnHeadings = scroller.querySelectorAll('[scope="col"]')
const editor = globalThis.acquireVsCodeApi?.()
const ROWS_PER_PAGE = 10
let tabStop

function findCell(row, column) {
  const clamp = (index, list) => list[Math.max(0, Math.min(index, list.length - 1))]
  return clamp(column, clamp(row, rows).cells)
}

function locate(cell) {
  return [rows.indexOf(cell.parentElement), cell.cellIndex]
}

function makeTabStop(cell) {
  if (tabStop) tabStop.tabIndex = -1
  tabStop = cell.querySelector('a') ?? cell
  tabStop.tabIndex = 0
}

function describe(cell) {
  for (const heading of scroller.querySelectorAll('.is-current')) heading.classList.remove('is-current')
  for (const heading of [cell.parentElement.cells[0], columnHeadings[cell.cellIndex - 1]]) heading?.classList.add('is-current')
  document.querySelector('.current').textContent = cell.querySelector('[aria-label]')?.ariaLabel ?? ''
}

function moveTo(cell) {
  makeTabStop(cell)
  tabStop.focus({ preventScroll: true })
  cell.scrollIntoView({ block: 'nearest', inline: 'nearest' })
}

// The panel with the explanation takes room from the page, and must not hide the cell that it explains.
function followSize() {
  scroller.style.setProperty('--corner-width', corner.offsetWidth + 'px')
  scroller.style.setProperty('--corner-height', corner.offsetHeight + 'px')
  if (tabStop === document.activeElement) tabStop.scrollIntoView({ block: 'nearest', inline: 'nearest' })
}

// Each edit of a file loads the page again.
function savePosition() {
  const { scrollLeft, scrollTop } = scroller
  editor?.setState({ title: document.title, cell: locate(tabStop.closest('td, th')), scrollLeft, scrollTop })
}

function restorePosition() {
  const state = editor?.getState()
  const isSamePage = state?.title === document.title
  makeTabStop(isSamePage ? findCell(...state.cell) : findCell(0, 1))
  if (isSamePage) scroller.scrollTo(state.scrollLeft, state.scrollTop)
}

function onCell(type, handle) {
  scroller.addEventListener(type, event => {
    const cell = event.target.closest('tbody tr:not(.group) > *')
    if (cell) handle(cell, event)
  })
}

onCell('keydown', (cell, event) => {
  const [row, column] = locate(cell)
  const target = {
    ArrowUp: [row - 1, column],
    ArrowDown: [row + 1, column],
    ArrowLeft: [row, column - 1],
    ArrowRight: [row, column + 1],
    PageUp: [row - ROWS_PER_PAGE, column],
    PageDown: [row + ROWS_PER_PAGE, column],
    Home: [row, 0],
    End: [row, Infinity],
  }[event.key]
  if (!target || event.ctrlKey || event.metaKey || event.altKey) return
  event.preventDefault()
  moveTo(findCell(...target))
})
onCell('focusin', cell => {
  makeTabStop(cell)
  describe(cell)
  savePosition()
})
onCell('mousemove', describe)
scroller.addEventListener('scrollend', savePosition)
restorePosition()
new ResizeObserver(followSize).observe(scroller)
`
