import { Component, type ReactNode } from 'react';
import { messages } from '../messages';
import { FaultCode } from '../ui/Fault';
import { Notice } from './Notice';

interface CrashScreenProps {
  readonly children: ReactNode;
}

/** Shown after an error in the page. After a reload, a sale in progress is found again. */
export class CrashScreen extends Component<CrashScreenProps, { readonly crashed: boolean }> {
  override state = { crashed: false };

  static getDerivedStateFromError(): { readonly crashed: boolean } {
    return { crashed: true };
  }

  override render(): ReactNode {
    if (!this.state.crashed) return this.props.children;
    return (
      <Notice kind="problem" title={messages.state.crashed}>
        <FaultCode code="page_crashed" />
        <button type="button" className="button button-primary" onClick={() => window.location.reload()}>
          {messages.state.reload}
        </button>
      </Notice>
    );
  }
}
