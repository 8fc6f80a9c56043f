// The page explains a failed start by default, because no script may be left to do so. This script hides the
// explanation until another script fails. It is no module, so that it runs before the page is first drawn.

document.documentElement.classList.add("loading");
addEventListener("error", ({target}) => {
    if (target === window || target instanceof HTMLScriptElement) {
        document.documentElement.classList.remove("loading");
    }
}, true);
