// Gives each command its copy button, and the full path of the files that it names.
(function () {
  "use strict";
  if (location.protocol === "file:") {
    document.querySelectorAll("[data-file]").forEach(function (word) {
      var path = decodeURIComponent(new URL(word.textContent, location.href).pathname).replace(/^\/(?=[A-Za-z]:)/, "");
      word.textContent = /^[\w./:-]+$/.test(path) ? path : "'" + path.replaceAll("'", "'\\''") + "'";
    });
  }
  document.querySelectorAll("button[data-copy]").forEach(function (button) {
    var text = button.parentElement.querySelector("code, pre");
    button.hidden = false;
    button.addEventListener("click", function () {
      navigator.clipboard.writeText(text.textContent).then(function () {
        button.textContent = "Copied";
        setTimeout(function () { button.textContent = "Copy"; }, 1500);
      }, function () {
        getSelection().selectAllChildren(text);
      });
    });
  });
})();
