(function () {
  "use strict";
  var copy = document.getElementById("copy");
  copy.hidden = false;
  copy.addEventListener("click", function () {
    navigator.clipboard.writeText(document.getElementById("command").textContent).then(function () {
      copy.textContent = "Copied";
      setTimeout(function () { copy.textContent = "Copy"; }, 1500);
    });
  });
})();
