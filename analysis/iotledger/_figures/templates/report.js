// Draws the report's plots when the page has its final widths and colours, and makes its legends work.
const config = {
  displaylogo: false,
  displayModeBar: matchMedia("(hover: hover)").matches ? "hover" : false, // it would cover titles
  responsive: true,
  showSendToCloud: false, // results stay here
  plotlyServerURL: "",
  modeBarButtonsToRemove: ["lasso2d", "select2d", "autoScale2d"],
};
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

for (const plot of plots) {
  plot.shares = { y: plot.data.map((trace) => trace.y), axis: { ...plot.layout.yaxis } };
  Plotly.newPlot(plot.id, plot.data, { ...plot.layout, template: template() }, config);
}
isDark.onchange = () => {
  for (const plot of plots) Plotly.relayout(plot.id, { template: template() });
};

function plotsIn(section) {
  return plots.filter((plot) => section.contains(document.getElementById(plot.id)));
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
