// Opens the sequence diagram at its end, where the failure is, and keeps a selected state in view.
for (const steps of document.querySelectorAll(".sequence .steps")) {
  const showEnd = () => { steps.scrollTop = steps.scrollHeight; };
  showEnd();
  steps.closest(".fold")?.addEventListener("toggle", showEnd);
  steps.addEventListener("toggle", event => event.target.open && event.target.scrollIntoView({ block: "nearest" }), true);
}
