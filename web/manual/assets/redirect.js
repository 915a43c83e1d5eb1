// Leads from a released address to the present place of its section. A page that was removed leads to its first section by default.
function follow_moved_section() {
  const section = [...document.querySelectorAll('.moved')].find(({ id }) => `#${id}` === location.hash);
  const link = (section ?? document.getElementById('removed-page'))?.querySelector('a');
  if (link) location.replace(link.href);
}
follow_moved_section();
addEventListener('hashchange', follow_moved_section);
