// Applies the saved theme. This script is not a module, so that it runs before the page is first painted.

try {
  document.documentElement.dataset.theme = localStorage.getItem("theme") ?? "system";
} catch {
  // Without storage, the page follows the system's theme.
}
