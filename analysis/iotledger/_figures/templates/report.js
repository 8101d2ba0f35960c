// Draws the report's plots when the page has its final widths and colours, and makes its legends work.
const config = {
  displaylogo: false,
  displayModeBar: matchMedia("(hover: hover)").matches ? "hover" : false, // it would cover titles
  responsive: true,
  showSendToCloud: false, // results stay here
  plotlyServerURL: "",
  modeBarButtonsToRemove: ["lasso2d", "select2d", "autoScale2d"],
};
const NARROW = 480; // [px] the width below which a plot takes its narrow form, if it has one
const isDark = matchMedia("(prefers-color-scheme: dark)");

// What figures look like unless they say it themselves: the page's colours, which report.css has.
function template() {
  const page = getComputedStyle(document.documentElement);
  const [ink, soft, line, ground] = ["--ink", "--soft", "--line", "--ground"].map((name) =>
    page.getPropertyValue(name).trim());
  const axis = { gridcolor: line, linecolor: soft, tickcolor: soft, dividercolor: line };
  return {
    layout: {
      font: { color: ink },
      paper_bgcolor: ground,
      plot_bgcolor: ground,
      hoverlabel: { bgcolor: ground, bordercolor: soft, font: { color: ink } },
      modebar: { bgcolor: "rgba(0, 0, 0, 0)", color: soft, activecolor: ink },
      xaxis: axis,
      yaxis: axis,
    },
  };
}

// On a narrow screen, the label of a fault gives way to an earlier one.
function hideCrowdedLabels(drawn) {
  const shown = [];
  for (const label of drawn.querySelectorAll(".annotation")) {
    const box = label.querySelector("text").getBoundingClientRect();
    const isCrowded = shown.some((other) =>
      box.left < other.right && other.left < box.right && Math.abs(box.top - other.top) < box.height / 2);
    label.style.visibility = isCrowded ? "hidden" : "";
    if (!isCrowded) shown.push(box);
  }
}

// Draws a plot unless that has been done.
function draw(plot) {
  if (plot.shares) return;
  plot.shares = { y: plot.data.map((trace) => trace.y), axis: { ...plot.layout.yaxis } };
  Plotly.newPlot(plot.id, plot.data, { ...plot.layout, template: template() }, config).then((drawn) => {
    hideCrowdedLabels(drawn);
    drawn.on("plotly_afterplot", () => hideCrowdedLabels(drawn));
  });
}

// Replaces a plot's data, and parts of its layout. A panel grows to the height that this form needs.
function useNarrowForm(plot, box) {
  const { height, ...layout } = plot.narrow.layout;
  plot.data = plot.narrow.data;
  Object.assign(plot.layout, layout);
  const panel = box.closest(".panel");
  if (panel) panel.style.height = `${panel.offsetHeight - box.offsetHeight + height}px`;
  else plot.layout.height = height + plot.layout.margin.t;
}

// The first screen does not wait for the plots below it: each is drawn when it comes near, or is printed.
const watcher = new IntersectionObserver((entries) => {
  for (const { target, isIntersecting } of entries) {
    if (isIntersecting) draw(plots.find((plot) => plot.id === target.id));
  }
}, { rootMargin: "200px" });
for (const plot of plots) {
  const box = document.getElementById(plot.id);
  if (plot.narrow && box.clientWidth < NARROW) useNarrowForm(plot, box);
  if (box.closest(".opening")) {
    draw(plot);
  } else {
    box.style.height = `${plot.layout.height}px`;
    watcher.observe(box);
  }
}
addEventListener("beforeprint", () => plots.forEach(draw));
isDark.onchange = () => {
  for (const plot of plots) if (plot.shares) Plotly.relayout(plot.id, { template: template() });
};

// A table that is too wide gets smaller type before it has to scroll.
function fitTables() {
  for (const box of document.querySelectorAll(".scroll:not(.chart)")) {
    if (innerWidth > 600 && box.scrollWidth > box.clientWidth) box.classList.add("tight");
  }
}
fitTables();
document.addEventListener("toggle", fitTables, true);

// On a narrow screen, each cell of a trust table shows the head of its column.
for (const cell of document.querySelectorAll(".trust td")) {
  const head = cell.closest("table").tHead.rows[0].cells[cell.cellIndex].textContent;
  if (head) cell.dataset.head = head;
}

// A unit stays on the line of its number.
const answer = document.getElementById("answer")?.lastChild;
if (answer) answer.data = answer.data.replace(/(\d) (%|[a-zµ]?[sJW]\b|[KMG]?B\b)/g, "$1\u00a0$2");

function plotsIn(section) {
  const found = plots.filter((plot) => section.contains(document.getElementById(plot.id)));
  found.forEach(draw);
  return found;
}

// A press on a legend's key hides or shows its curve or part in all plots of the section.
for (const key of document.querySelectorAll("button.key")) {
  key.onclick = () => {
    const hidden = key.classList.toggle("off");
    for (const plot of plotsIn(key.closest("section"))) {
      const traces = plot.data.flatMap((trace, place) =>
        trace.legendgroup === key.dataset.group ? [place] : []);
      if (traces.length) Plotly.restyle(plot.id, { visible: !hidden }, traces);
    }
  };
}

// Shares or seconds.
for (const button of document.querySelectorAll("button[data-scale]")) {
  button.onclick = () => {
    for (const other of button.parentElement.children) other.classList.toggle("on", other === button);
    for (const plot of plotsIn(button.closest("section"))) {
      const { y, axis } = plot[button.dataset.scale];
      const yaxis = { ...plot.layout.yaxis, ...axis, autorange: false };
      Plotly.update(plot.id, { y }, { yaxis });
    }
  };
}
