// Keeps the line that is being typed visible when a phone's keyboard or an error takes room from the code.
// A phone's keyboard shrinks either the page or only the visual viewport, in which case the window does not notice it.
import { EditorView, ViewPlugin } from '@codemirror/view';

/** @typedef {{x: number, y: number, width: number, height: number}} Area */

const keyboard_height_min = 120;  // more than a browser's toolbar, which also comes and goes
const typing_height_min = 280;    // about twelve lines and an error
const cursor_margin = 44;         // about two lines

let full_page = { width: 0, height: 0 };  // without a keyboard

/**
 * The part of the window's place for the editor that is above the keyboard. If that is too small, all that is above the keyboard.
 * @param {Area} place
 * @param {boolean} has_focus
 * @returns {Area & {has_keyboard: boolean}}
 */
export function visible_area(place, has_focus) {
  const { clientWidth: width, clientHeight: height } = document.documentElement;
  if (width !== full_page.width || height > full_page.height) full_page = { width, height };
  const visible = visualViewport;
  const has_keyboard = has_focus && matchMedia('(pointer: coarse)').matches && visible !== null &&
    full_page.height - visible.height * visible.scale >= keyboard_height_min;
  if (!has_keyboard) return { ...place, has_keyboard };
  const top = Math.max(place.y, visible.offsetTop);
  const bottom = Math.min(place.y + place.height, visible.offsetTop + visible.height);
  if (bottom - top >= typing_height_min) return { ...place, y: top, height: bottom - top, has_keyboard };
  return { ...place, y: visible.offsetTop, height: visible.height, has_keyboard };
}

export const cursor_in_view = [
  EditorView.cursorScrollMargin.of({ x: 5, y: cursor_margin }),
  ViewPlugin.define((view) => {
    let height = 0;
    const observer = new ResizeObserver(() => {
      const { head } = view.state.selection.main;
      const { top, bottom } = view.lineBlockAt(head);
      const { scrollTop, clientHeight } = view.scrollDOM;
      // A user who has scrolled away from the cursor is reading something else.
      const was_visible = bottom > scrollTop && top < scrollTop + height;
      const has_shrunk = clientHeight < height;
      height = clientHeight;
      if (has_shrunk && was_visible && view.hasFocus) view.dispatch({ effects: EditorView.scrollIntoView(head, { yMargin: cursor_margin }) });
    });
    observer.observe(view.scrollDOM);
    return { destroy: () => observer.disconnect() };
  }),
];
