helmCharts:
- name: tug
  releaseName: tug
