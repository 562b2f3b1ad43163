// Elements without HTML: text always becomes a text node, so a reference cannot inject anything.
const EVENTS = ['onclick', 'onsubmit', 'oninput', 'onchange'];

const nodes = children => children.flat(Infinity).filter(child => child || child === 0)
  .map(child => child instanceof Node ? child : new Text(child));

/** Creates an element: h('a.big', { href }, 'text'). Attributes are optional. Skips what is false or null. */
export function h(selector, ...children) {
  const [tag, ...classes] = selector.split('.');
  const element = document.createElement(tag);
  if (classes.length) element.className = classes.join(' ');
  for (const [name, value] of Object.entries(children[0]?.constructor === Object ? children.shift() : {})) {
    if (EVENTS.includes(name)) element[name] = value;
    else if (value != null && value !== false) element.setAttribute(name, value);
  }
  element.append(...nodes(children));
  return element;
}

/**
 * Gives an element these children. Changes only what differs, so focus, selection and typed text stay.
 * An element with another data-key is replaced. A custom element owns its children, and gets only the new model.
 */
export function patch(parent, ...children) {
  const wanted = nodes(children);
  wanted.forEach((node, i) => {
    const old = parent.childNodes[i];
    if (!old) parent.append(node);
    else if (old.nodeName !== node.nodeName || old.dataset?.key !== node.dataset?.key) old.replaceWith(node);
    else if (node instanceof Element) update(old, node);
    else if (old.data !== node.data) old.data = node.data;
  });
  while (parent.childNodes.length > wanted.length) parent.lastChild.remove();
}

function update(old, node) {
  old.getAttributeNames().filter(name => !node.hasAttribute(name)).forEach(name => old.removeAttribute(name));
  for (const { name, value } of node.attributes) {
    if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  }
  EVENTS.forEach(name => old[name] = node[name]);
  if (node.model) old.show(node.model);
  else patch(old, ...node.childNodes);
}

/** Asks for a new rendering of the page. */
export const redraw = () => dispatchEvent(new Event('redraw'));
