(function () {
  "use strict";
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
