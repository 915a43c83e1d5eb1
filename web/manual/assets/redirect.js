// Leads from the released address reference.html#HEADING to that heading in the manual.
location.replace(([...document.links].find((link) => link.hash === location.hash) ?? document.links[0]).href);
