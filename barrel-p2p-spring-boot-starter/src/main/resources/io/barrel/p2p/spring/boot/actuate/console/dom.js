// Creates and updates elements. Data from the network is only inserted as text, never as HTML.

/** An element of HTML. Children are nodes or text. An attribute that is null is left out; `onclick` is a function. */
export function element(name, attributes = {}, ...children) {
    return filled(document.createElement(name), attributes, children);
}

/** An element of SVG. */
export function svg(name, attributes = {}, ...children) {
    return filled(document.createElementNS("http://www.w3.org/2000/svg", name), attributes, children);
}

function filled(created, {onclick = null, ...attributes}, children) {
    for (const [name, value] of Object.entries(attributes).filter(([, given]) => given !== null)) {
        created.setAttribute(name, value);
    }
    created.onclick = onclick;
    created.append(...children);
    return created;
}

/** Sets a text only if it differs: otherwise a screen reader would read it again. */
export function setText(target, text) {
    if (target.textContent !== text) {
        target.textContent = text;
    }
}

/** As `replaceChildren`, but changes only what differs, so that the focus, a selection and expanded messages stay. */
export function render(target, ...children) {
    const present = [...target.childNodes];
    children.forEach((child, i) => {
        const fresh = typeof child === "string" ? document.createTextNode(child) : child;
        if (present[i]) {
            patch(present[i], fresh);
        } else {
            target.append(fresh);
        }
    });
    present.slice(children.length).forEach((extra) => extra.remove());
}

function patch(present, fresh) {
    if (present.nodeName !== fresh.nodeName) {
        present.replaceWith(fresh);
    } else if (present instanceof Text) {
        setText(present, fresh.data);
    } else {
        present.getAttributeNames().filter((name) => name !== "open" && !fresh.hasAttribute(name)).forEach((name) => present.removeAttribute(name));
        [...fresh.attributes].filter(({name, value}) => present.getAttribute(name) !== value)
            .forEach(({name, value}) => present.setAttribute(name, value));
        present.onclick = fresh.onclick;
        render(present, ...fresh.childNodes);
    }
}

/** Makes a region focusable while it scrolls, so that it can be scrolled with the keyboard. */
export function focusableWhileItScrolls(region, name) {
    const observer = new ResizeObserver(() => {
        if (region.scrollWidth > region.clientWidth || region.scrollHeight > region.clientHeight) {
            region.setAttribute("tabindex", "0");
            region.setAttribute("role", "region");
            region.setAttribute("aria-label", name);
        } else {
            region.removeAttribute("tabindex");
            region.removeAttribute("role");
            region.removeAttribute("aria-label");
        }
    });
    // Its content may grow while the region does not.
    [region, ...region.children].forEach((one) => observer.observe(one));
}
